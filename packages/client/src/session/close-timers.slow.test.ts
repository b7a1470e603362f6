// Each test runs a program, because the fake timers must be installed before the client is imported.
import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../test/support/time-limits.ts'

const CLIENT = JSON.stringify(new URL('../fetch.ts', import.meta.url).href)
// Jest and Vitest both build on this library.
const SINON = JSON.stringify(
  createRequire(new URL('../../../mock-server/package.json', import.meta.url)).resolve('@sinonjs/fake-timers'),
)

/** Closes a session with a write in flight. The program prints the timers that would keep it alive afterwards. */
async function closeWith({ before = '', after = '', response = 'new Promise(() => {})' }): Promise<string> {
  const program = `
    import { createRequire } from 'node:module'
    import { mock } from 'node:test'
    const sinon = createRequire(${SINON})(${SINON})
    const toFake = ['setTimeout', 'clearTimeout', 'setImmediate', 'Date', 'performance']
    ${before}
    const { FreshReadSession, wrapFetch } = await import(${CLIENT})
    ${after}
    const session = new FreshReadSession()
    const sent = new Promise((resolve) => session.once('try', resolve))
    void wrapFetch(() => ${response}, session)('https://kube.invalid/api/v1/nodes/a', { method: 'DELETE' })
    await sent
    await session.close()
    console.log('closed', process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length)
    process.exit()
  `
  const flags = ['--conditions=@freshread/source', '--no-warnings', '--input-type=module']
  return (await promisify(execFile)(process.execPath, [...flags, '--eval', program], { timeout: WAIT_TIMEOUT_MS }))
    .stdout
}

// Fakes from before the import leave no timer that can keep a process alive. A test runner or a socket does that.
const KEEP_ALIVE = 'setInterval(() => {}, 60_000)'

it.concurrent.each([
  ['real timers', {}],
  ["Jest's or Vitest's timers", { after: 'sinon.install({ toFake })' }],
  ["Jest's or Vitest's timers, installed before the import", { before: `${KEEP_ALIVE}; sinon.install({ toFake })` }],
  ["node:test's timers", { after: 'mock.timers.enable()' }],
  ["node:test's timers, installed before the import", { before: `${KEEP_ALIVE}; mock.timers.enable()` }],
])('close() stops waiting for a write that hangs, under %s', async (_, timers) => {
  expect(await closeWith(timers)).toMatch(/^closed/)
})

it('close() leaves no timer once the write has ended', async () => {
  expect(await closeWith({ response: 'Promise.resolve(Response.json({}))' })).toBe('closed 0\n')
})
