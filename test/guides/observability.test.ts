// Runs the manual's listeners.
import { readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { runInNewContext } from 'node:vm'
import { expect, it, onTestFinished } from 'vitest'
import { FreshReadSession, KubeClient, type SessionOptions } from '../../packages/client/src/index.ts'
import { createKubeServer, FakeClock } from '../../packages/mock-server/src/index.ts'
import { nodesOf, parseMarkdown } from '../../scripts/packaging/markdown.ts'
import { expectWarning } from '../setup/warnings.ts'

const page = readFileSync(new URL('../../docs/client/observability.md', import.meta.url), 'utf8')
const blocks = nodesOf(parseMarkdown(page), 'code').map(({ value }) => value)
const index = blocks.findIndex((code) => code.includes('durationMs'))
const listener = stripTypeScriptTypes(`${blocks[index]}\n${blocks[index + 2]!.replace(/^.*FreshReadSession.*/gm, '')}`)

async function setup(options: SessionOptions = {}) {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  onTestFinished(() => server.close())
  const session = new FreshReadSession({ clock, random: () => 0, ...options })
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
  const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const create = () => configMaps.create({ metadata: { generateName: 'a-' } })
  const lines: string[] = []
  const banner = { hidden: true }
  runInNewContext(listener, { session, banner, console: { warn: (line: string) => lines.push(line) } })
  await create()
  return { clock, control: server.control, configMaps, create, lines, banner }
}

it("logs the manual's line for a throttled create, and nothing for a fast one", async () => {
  const { clock, control, create, lines } = await setup()
  control.failNext({ status: 429, retryAfterSeconds: 7 })
  await Promise.all([create(), clock.step(10_000)])
  expect(lines).toEqual([blocks[index + 1]])
})

it('logs a slow failure', async () => {
  const { clock, control, configMaps, lines } = await setup()
  control.latency(2000)
  await Promise.all([expect(configMaps.get('missing')).rejects.toThrow('not found'), clock.step(20_000)])
  expect(lines).toEqual([expect.stringContaining('get configmaps failed after 2000 ms')])
})

it('includes the time for which a write was held before its first attempt', async () => {
  const { clock, control, configMaps, create, lines } = await setup()
  expectWarning('is unreachable')
  const end = control.outage()
  const read = configMaps.list().all()
  await clock.step(1000)
  const write = create()
  await clock.step(5000)
  await end()
  await Promise.all([read, write, clock.step(30_000)])
  const [, ms] = /^create configmaps succeeded after (\d+) ms \(attempts: 1,/m.exec(lines.join('\n')) ?? []
  expect(Number(ms)).toBeGreaterThanOrEqual(5000)
})

it('logs no attempts for a write that is held until its timeout', async () => {
  const { clock, control, configMaps, lines } = await setup()
  expectWarning('is unreachable')
  control.outage()
  const read = configMaps.get('a')
  await clock.step(1000)
  const write = configMaps.create({ metadata: { name: 'a' } }, { timeoutMs: 5000 })
  await Promise.allSettled([read, write, clock.step(70_000)])
  expect(lines).toContainEqual(expect.stringMatching(/^create configmaps failed .*attempts: 0, failures: none/))
})

it('shows that a slow list has dropped its pin', async () => {
  const { clock, control, configMaps, create, lines } = await setup({ fallback: 'unpin' })
  control.lag(1500)
  await create()
  await Promise.all([configMaps.list({ resourceVersion: '0' }).all(), clock.step(2000)])
  expect(lines).toEqual([expect.stringContaining('attempts: 2, failures: 0 behind')])
})

it('shows no banner for overlapping patches on a healthy server', async () => {
  const { clock, control, configMaps, create, banner } = await setup()
  const { name } = (await create()).metadata!
  control.latency(100)
  const patches = ['a', 'b'].map((value) => configMaps.patch(name!, { data: { value } }))
  await clock.step(50)
  expect(banner.hidden).toBe(true)
  await Promise.all([...patches, clock.step(1000)])
})

it('shows the banner until the last waiting call is aborted', async () => {
  const { clock, control, configMaps, create, banner } = await setup()
  const stop = new AbortController()
  control.failNext({ status: 429, retryAfterSeconds: 1, match: { verb: 'create' } })
  control.failNext({ status: 429, retryAfterSeconds: 9, match: { verb: 'get' } })
  const read = configMaps.get('a', { signal: stop.signal }).catch(() => {})
  await Promise.all([create(), clock.step(3000)])
  expect(banner.hidden).toBe(false)
  stop.abort()
  await Promise.all([read, clock.step(0)])
  expect(banner.hidden).toBe(true)
})
