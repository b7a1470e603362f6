// The checker of `waitForManifests`. Several waits run at once, while objects change, responses are late, watches lag, the
// server goes down and callers abort.
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { BASE } from '../../../test/support/clusters/cluster.ts'
import { APP_CRD, app, configMap } from '../../../test/support/manifests.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { FreshReadSession, KubeClient, type KubeObject } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { waitForManifests } from './wait-for-manifests.ts'

const NAMES = ['a', 'b', 'c']
const ABORTED = new Error('aborted')

const scenarios = fc.record({
  waits: fc.array(
    fc.record({ names: fc.subarray(NAMES, { minLength: 1 }), abortAtMs: fc.option(fc.nat(3000), { freq: 2 }) }),
    { minLength: 1, maxLength: 3 },
  ),
  steps: fc.array(
    fc.oneof(
      { weight: 3, arbitrary: fc.record({ name: fc.constantFrom(...NAMES), isReady: fc.boolean() }) },
      { weight: 2, arbitrary: fc.record({ waitMs: fc.constantFrom<number>(1, 50, 1500, 10_000) }) },
      { weight: 1, arbitrary: fc.record({ outageMs: fc.constantFrom(100, 5000, 70_000) }) },
    ),
    { size: 'medium', maxLength: 12 },
  ),
  latenciesMs: fc.array(fc.constantFrom(0, 20, 400), { minLength: 1, maxLength: 3 }),
  watchLagMs: fc.constantFrom(0, 300, 3000),
  stallsLast: fc.boolean(),
})
type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never

const STALLS_BEHIND_THE_WATCH: Scenario = {
  waits: [{ names: ['a'], abortAtMs: null }],
  steps: [{ waitMs: 10_000 }, { name: 'a', isReady: true }, { waitMs: 50 }],
  latenciesMs: [0],
  watchLagMs: 300,
  stallsLast: true,
}

const withCondition = (name: string, type: string, status: string) => ({
  ...app(name),
  status: { conditions: [{ type, status }] },
})

async function check({ waits, steps, latenciesMs, watchLagMs, stallsLast }: Scenario): Promise<void> {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  await server.load([APP_CRD, configMap('a'), ...NAMES.map((name) => withCondition(name, 'Ready', 'False'))])
  const clientOf = (fetch: (url: string, init: RequestInit) => Promise<Response>): KubeClient =>
    new KubeClient({ baseURL: BASE, fetch, session: new FreshReadSession({ clock, random: () => 0.5, warn() {} }) })
  const admin = clientOf((url, init) => server.fetch(url, init))
  const apps = admin.resource('example.com/v1', 'apps', { namespace: 'default' })
  /** The versions in which an object was ready. */
  const readyVersions = new Set<string | undefined>()
  /** When each version of an object was replaced. */
  const replacedAt = new Map<string | undefined, number>()
  const setCondition = async (name: string, type: string, status: string): Promise<void> => {
    const before = (await apps.get(name)).metadata?.resourceVersion
    const { metadata } = await apps.status.patch(name, withCondition(name, type, status), 'merge')
    if (metadata?.resourceVersion !== before) replacedAt.set(before, clock.now())
    if (type === 'Ready' && status === 'True') readyVersions.add(metadata?.resourceVersion)
  }

  let requests = 0
  const runs = waits.map(({ names, abortAtMs }) => {
    const lateRequests: string[] = []
    const kube = clientOf(async (url, init) => {
      if (outcome.state !== 'pending') lateRequests.push(url)
      const response = await server.fetch(url, init)
      await delay(clock, latenciesMs[requests++ % latenciesMs.length]!, init.signal ?? undefined)
      if (!url.includes('watch=true') || !response.body) return response
      const lagging = new TransformStream<Uint8Array, Uint8Array>({
        async transform(chunk, controller) {
          await delay(clock, watchLagMs, init.signal)
          controller.enqueue(chunk)
        },
      })
      return new Response(response.body.pipeThrough(lagging), response)
    })
    const stop = new AbortController()
    if (abortAtMs !== null) clock.setTimeout(() => stop.abort(ABORTED), abortAtMs)
    const reports: string[] = []
    const result = waitForManifests(kube, [...names.map(app), configMap('a')], {
      signal: stop.signal,
      timeoutMs: 3_600_000,
      onProgress: ({ pending }) =>
        void reports.push(`${outcome.state}: ${pending.map(({ object }) => object.metadata?.name).join()}`),
    })
    const outcome = track(result)
    const ended = result.then(
      () => clock.now(),
      () => NaN,
    )
    return { names, stop, kube, reports, result, outcome, lateRequests, ended }
  })

  for (const step of steps) {
    if ('name' in step) await setCondition(step.name, 'Ready', step.isReady ? 'True' : 'False')
    else if ('waitMs' in step) await clock.step(step.waitMs)
    else {
      const end = server.control.outage()
      await clock.step(step.outageMs)
      await end()
    }
  }
  for (const name of NAMES) await setCondition(name, stallsLast && name === 'a' ? 'Stalled' : 'Ready', 'True')
  await clock.step(120_000)

  for (const { names, stop, reports, result, outcome, lateRequests, ended } of runs) {
    expect(outcome.state, 'it ends once the cluster has recovered').not.toBe('pending')
    const value: unknown = await result.catch((error: unknown) => error)
    if (Array.isArray(value)) {
      const objects = value.slice(0, -1) as KubeObject[]
      expect(objects.map(({ metadata }) => metadata?.name)).toEqual(names)
      expect(objects.filter(({ metadata }) => !readyVersions.has(metadata?.resourceVersion))).toEqual([])
      // An outage can separate the final reads. Otherwise, only their latency makes the result old.
      const readAt = steps.some((step) => 'outageMs' in step) ? -Infinity : (await ended) - Math.max(...latenciesMs)
      const stale = objects.filter(({ metadata }) => (replacedAt.get(metadata?.resourceVersion) ?? Infinity) < readAt)
      expect(stale, 'the result is current').toEqual([])
      expect(reports.at(-1) ?? 'pending: ', 'the last report is empty').toBe('pending: ')
    } else if (value !== stop.signal.reason) {
      expect(value).toHaveProperty('code', stallsLast && names.includes('a') ? 'ERR_OBJECT_FAILED' : 'no error')
    }
    expect(reports.filter((report, index) => report === reports[index - 1] || !report.startsWith('pending'))).toEqual(
      [],
    )
    expect(lateRequests).toEqual([])
  }
  await server.close()
  expect(clock.pendingTimers).toBe(0)
}

it(
  'returns only ready and current objects, ends after any outage, and leaves nothing behind',
  { timeout: 120_000 },
  async () => {
    await fc.assert(fc.property(scenarios, check), { numRuns: 40, examples: [[STALLS_BEHIND_THE_WATCH]] })
  },
)
