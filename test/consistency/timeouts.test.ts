// Checks a session's `timeoutMs` through every client, with overlapping calls, faults, latency, aborts and a recovery.
import { FreshReadSession, mayHaveBeenApplied } from '@freshread/client'
import { FakeClock, createKubeServer } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { CLIENTS, SENDERS } from './wiring/senders.ts'

const LIST = '/api/v1/namespaces/default/configmaps'
const LAST_CALL_MS = 10_000
const FAULTS = ['freeze', 'latency', 'outage', 'throttling'] as const

const call = fc.record({
  verb: fc.constantFrom('create', 'update', 'list'),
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
  control.fail({ status: 429, retryAfterSeconds: 2 })
  return () => control.clearFaults()
}

it.each(CLIENTS)('through %s, calls end within timeoutMs, and say whether they were applied', async (client) => {
  const property = fc.property(scenario, async ({ timeoutMs, fault, calls }) => {
    const clock = new FakeClock(0)
    const server = createKubeServer({ clock })
    onTestFinished(() => server.close())
    const [shared] = await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shared' } })
    const start = shared!.metadata!.resourceVersion
    const session = new FreshReadSession({ timeoutMs, clock, random: () => 0.5, warn() {} })
    const send = SENDERS[client]({ baseURL: 'https://cluster.test', fetch: server.fetch, clock, session })
    const requestOf = (verb: string, mark: string) =>
      ({
        create: { method: 'POST', path: LIST, body: { metadata: { name: mark } } },
        update: { method: 'PUT', path: `${LIST}/shared`, body: { metadata: { name: 'shared' }, data: { mark } } },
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
    await clock.step(20_000)

    const updated = send(requestOf('update', 'recovered'))
    await clock.step(timeoutMs)
    expect((await updated).ok, 'a write after the recovery').toBe(true)
    const watch = server.fetch(`https://cluster.test${LIST}?watch=true&resourceVersion=${start}&timeoutSeconds=1`)
    const [history] = await Promise.all([watch.then((response) => response.text()), clock.step(2000)])
    expect(history).toContain('recovered')
    for (const { mark, ms, isUnapplied } of await Promise.all(results)) {
      expect(ms).toBeLessThanOrEqual(timeoutMs)
      if (isUnapplied) expect(history).not.toContain(mark)
    }
  })
  await fc.assert(property, { numRuns: 6 })
})
