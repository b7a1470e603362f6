import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import { execute, KILLED } from './execute.ts'

const node = process.execPath

/** Connects to the test, and runs until it is killed or disconnected. On data, it replies and exits by itself. */
const JOB = `
  const socket = require('node:net').connect(process.env.PORT, '127.0.0.1')
  socket.on('data', () => socket.end('alive'))`

/** Returns a script that spawns its first argument as a script and passes on the rest, as npm spawns a shell. */
const wrapper = (options = '{}'): string =>
  `require('node:child_process').spawn(process.execPath, ['-e', ...process.argv.slice(1)], ${options})`

async function listen(): Promise<{ readonly env: NodeJS.ProcessEnv; readonly connected: Promise<Socket> }> {
  const server = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  const connected = new Promise<Socket>((resolve) => server.once('connection', resolve))
  await once(server, 'listening')
  return { env: { ...process.env, PORT: String((server.address() as AddressInfo).port) }, connected }
}

function isAlive(job: Socket): Promise<boolean> {
  return new Promise((resolve) => {
    if (job.destroyed) return resolve(false)
    job.once('data', () => resolve(true))
    for (const event of ['close', 'error']) job.on(event, () => resolve(false))
    job.write('?')
  })
}

describe('killOn', { timeout: 60_000 }, () => {
  const never = { timeoutMs: 86_400_000, signal: new AbortController().signal }

  test.each([
    ['inherit', '{}'],
    ['ignore', '{}'],
    ['ignore', '{ detached: true, env: { PORT: process.env.PORT } }'],
  ] as const)('an abort kills the descendants, with stdio %s and the options %s', async (stdio, options) => {
    const { env, connected } = await listen()
    const abort = new AbortController()
    const killOn = { ...never, signal: abort.signal }
    const ended = execute(node, ['-e', wrapper(), wrapper(options), JOB], { env, stdio, killOn })
    const job = await connected
    abort.abort()
    expect(await ended).toBe(KILLED)
    expect(await isAlive(job)).toBe(false)
  })

  test('the time limit kills the program', async () => {
    const killOn = { ...never, timeoutMs: 1 }
    expect(await execute(node, ['-e', 'setTimeout(() => {}, 90_000)'], { env: process.env, killOn })).toBe(KILLED)
  })

  test('it spares a process that the program did not start', async () => {
    const [own, other] = [await listen(), await listen()]
    const abort = new AbortController()
    const ended = execute(node, ['-e', JOB], { env: own.env, killOn: { ...never, signal: abort.signal } })
    spawn(node, ['-e', JOB], { env: other.env })
    const [, bystander] = await Promise.all([own.connected, other.connected])
    abort.abort()
    await ended
    expect(await isAlive(bystander)).toBe(true)
  })

  test.skipIf(process.platform === 'win32').each([
    ['kills', 'is interrupted', 130, false],
    ['spares', 'fails', 1, true],
    ['spares', 'succeeds', 0, true],
  ])('it %s the orphans of a program that %s', async (_verb, _outcome, code, survives) => {
    const { env, connected } = await listen()
    // The shell exits once the job has connected.
    const job = `${JOB}.on('connect', () => console.log())`
    const script = `{ "$0" -e "$1" & } | read -r line; exit ${code}`
    expect(await execute('sh', ['-c', script, node, job], { env, killOn: never })).toBe(code)
    expect(await isAlive(await connected)).toBe(survives)
  })

  test.runIf(process.platform === 'linux').each([
    ['kills', 'process group', 'set -m;', false],
    ['spares', 'session', 'setsid', true],
  ])('it %s an orphan in another %s', async (_verb, _place, prefix, survives) => {
    const { env, connected } = await listen()
    const job = `${JOB}.on('connect', () => console.log())`
    const script = `{ bash -c '${prefix} "$0" -e "$1" &' "$0" "$1"; } | read -r line; exit 130`
    expect(await execute('sh', ['-c', script, node, job], { env, killOn: never })).toBe(130)
    expect(await isAlive(await connected)).toBe(survives)
  })
})

describe('signals', { timeout: 60_000 }, () => {
  test.each(['SIGINT', 'SIGHUP'] as const)(
    'on Windows, the console has already sent %s to the program',
    async (name) => {
      const { env, connected } = await listen()
      const ended = execute(node, ['-e', JOB], { env, signals: [name] })
      const job = await connected
      const { platform } = process
      Object.defineProperty(process, 'platform', { value: 'win32' })
      process.emit(name, name)
      Object.defineProperty(process, 'platform', { value: platform })
      expect(await isAlive(job)).toBe(true)
      expect(await ended).toBe(0)
    },
  )
})
