import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import { explore, type RunContext } from '../src/explore/explore.ts'

const SCRIPT = fileURLToPath(new URL('./endless-exploration.ts', import.meta.url))
const CLI = join(import.meta.dirname, '../src/cli/main.ts')

/** Starts Node, and signals it after its first output. Resolves once no process holds its stdout any more. */
async function interrupt(args: readonly string[], signal: NodeJS.Signals, env = process.env) {
  const child: ChildProcess = spawn(process.execPath, ['--conditions=@freshread/source', ...args], { env })
  onTestFinished(() => void child.kill('SIGKILL'))
  let output = ''
  child.stdout!.on('data', (chunk: Buffer) => (output += String(chunk)))
  await once(child.stdout!, 'data')
  child.kill(signal)
  await once(child, 'close')
  return { code: child.exitCode, killedBy: child.signalCode, output }
}

describe.skipIf(process.platform === 'win32').each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)('%s', { timeout: 60_000 }, (signal, exitCode) => {
  test('terminates a process that is running runOperator inside explore()', async () => {
    expect((await interrupt([SCRIPT], signal)).killedBy).toBe(signal)
  })

  test('makes explore() reject without terminating the process, if the process has its own signal handler', async () => {
    const { code, output } = await interrupt([SCRIPT, 'handled'], signal)
    expect(output).toContain(`rejected: explore: stopped by ${signal}`)
    expect(code).toBe(0)
  })

  test('terminates freshread explore and its child command, and leaves no temporary files', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'stop-signals-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const operator = `process.on('${signal}', () => {}); console.log('running'); setTimeout(() => {}, 90_000)`
    const args = [CLI, 'explore', '--eventually', 'true', '--only', '', '--', process.execPath, '-e', operator]
    const { code } = await interrupt(args, signal, { ...process.env, TMPDIR: folder })
    expect(code).toBe(exitCode)
    expect((await readdir(folder)).filter((name) => name.startsWith('freshread-'))).toEqual([])
  })
})

test('a scenario can emit SIGTERM to test the shutdown of its program', async () => {
  let shutdowns = 0
  const run = async ({ fetch }: RunContext): Promise<void> => {
    process.once('SIGTERM', () => shutdowns++)
    await fetch('/version')
    process.emit('SIGTERM', 'SIGTERM')
  }
  const listeners = process.listeners('SIGTERM')
  await explore({ run, schedules: { only: '' } })
  expect(shutdowns).toBeGreaterThan(0)
  expect(process.listeners('SIGTERM')).toEqual(listeners)
})
