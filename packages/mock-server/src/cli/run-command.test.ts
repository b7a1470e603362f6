import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { createProgram, type Commands } from './program.ts'
import { runCommand } from './run-command.ts'

const REPORT = `
  const fs = require('node:fs')
  const [token, report] = process.argv.slice(1)
  fs.writeFileSync(report, JSON.stringify({ hasToken: fs.existsSync(token), host: process.env.KUBERNETES_SERVICE_HOST }))`

/** Returns what a command sees. Its service account files go to a temporary directory, never to the machine's own. */
async function run(...flags: string[]): Promise<unknown> {
  const folder = await mkdtemp(join(tmpdir(), 'freshread-test-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const account = join(folder, 'serviceaccount')
  const report = join(folder, 'report.json')
  const commands: Pick<Commands, 'run'> = {
    run: async (command, given) => expect(await runCommand(command, given, account)).toBe(0),
  }
  const command = [process.execPath, '--eval', REPORT, join(account, 'token'), report]
  await createProgram(commands as Commands).parseAsync(['run', ...flags, '--', ...command], { from: 'user' })
  expect(existsSync(account)).toBe(false)
  return JSON.parse(await readFile(report, 'utf8'))
}

it('run writes no service account files', async () => {
  expect(await run()).toEqual({ hasToken: false })
})

it('run --in-cluster provides the files and the address while the command runs', async () => {
  expect(await run('--in-cluster')).toEqual({ hasToken: true, host: '127.0.0.1' })
})

it('run --in-cluster --no-tls is refused', async () => {
  await expect(run('--in-cluster', '--no-tls')).rejects.toThrow('--in-cluster needs TLS')
})
