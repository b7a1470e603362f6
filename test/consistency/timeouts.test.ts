// Checks a session's `timeoutMs` through every client, with overlapping calls, faults, latency, aborts and a recovery.
import { FreshReadSession, mayHaveBeenApplied } from '@freshread/client'
import { FakeClock, createKubeServer } from '@freshread/mock-server'
import fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { RECOMMENDED } from './wiring/recommended.ts'
import { CLIENTS, SENDERS } from './wiring/senders.ts'

const LIST = '/api/v1/namespaces/default/configmaps'
const LAST_CALL_MS = 10_000
const FAULTS = ['freeze', 'latency', 'outage', 'throttling'] as const

const call = fc.record({
  verb: fc.constantFrom('create', 'patch', 'list'),
  atMs: fc.nat(LAST_CALL_MS),
  abortAfterMs: fc.option(fc.nat(10_000), { freq: 2 }),
})
const scenario = fc.record({
  timeoutMs: fc.constantFrom(1000, 5000, 20_000),
  fault: fc.constantFrom(...FAULTS),
  calls: fc.array(call, { minLength: 4, maxLength: 12 }),
})

function startFault({ control }: ReturnType<typeof createKubeServer>, fault: (typeof FAULTS)[number]): () => unknown {
  if (fault === 'outage') return control.outage()
  if (fault === 'freeze') return (control.freeze(), () => control.thaw())
  if (fault === 'latency') return (control.latency(8000), () => control.latency(0))
  control.failNext({ status: 429, retryAfterSeconds: 2, times: Infinity })
  return () => control.clearFaults()
}

it.each(CLIENTS)('through %s, calls end within timeoutMs, and say whether they were applied', async (client) => {
  const property = fc.asyncProperty(scenario, async ({ timeoutMs, fault, calls }) => {
    const clock = new FakeClock(0)
    const server = createKubeServer({ clock })
    onTestFinished(() => server.close())
    await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shared' } })
    const session = new FreshReadSession({ ...RECOMMENDED, timeoutMs, clock, random: () => 0.5, warn() {} })
    const send = SENDERS[client]({ baseURL: 'https://cluster.test', fetch: server.fetch, clock, session })
    const headers = { 'Content-Type': 'application/merge-patch+json' }
    const requestOf = (verb: string, mark: string) =>
      ({
        create: { method: 'POST', path: LIST, body: { metadata: { name: mark } } },
        patch: { method: 'PATCH', path: `${LIST}/shared`, headers, body: { data: { [mark]: '' } } },
      })[verb] ?? { method: 'GET', path: `${LIST}?resourceVersion=0` }
    const endFault = startFault(server, fault)

    const results = calls.map(async ({ verb, atMs, abortAfterMs }, index) => {
      await new Promise<void>((resolve) => clock.setTimeout(resolve, atMs))
      const stop = new AbortController()
      if (abortAfterMs !== null) clock.setTimeout(() => stop.abort(), abortAfterMs)
      const mark = `mark-${index}-end`
      const failure = await send({ ...requestOf(verb, mark), signal: stop.signal }).then(
        ({ ok, native }) => (ok ? undefined : native),
        (error: unknown) => error,
      )
      return { mark, ms: clock.now() - atMs, isUnapplied: verb !== 'list' && failure && !mayHaveBeenApplied(failure) }
    })
    await clock.step(LAST_CALL_MS + timeoutMs)
    await endFault()
    await clock.step(120_000)

    const patched = send(requestOf('patch', 'recovered'))
    await clock.step(timeoutMs)
    expect((await patched).ok, 'a write after the recovery').toBe(true)
    const stored = await (await server.fetch(`https://cluster.test${LIST}`)).text()
    for (const { mark, ms, isUnapplied } of await Promise.all(results)) {
      expect(ms).toBeLessThanOrEqual(timeoutMs)
      if (isUnapplied) expect(stored).not.toContain(mark)
    }
  })
  await fc.assert(property, { numRuns: 6 })
})
