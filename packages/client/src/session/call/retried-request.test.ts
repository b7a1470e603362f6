import { describe, expect, it, onTestFinished } from 'vitest'
import { BASE, setup } from '../../../test/support/stubs/scripted-session.ts'
import { configMap } from '../../../test/support/stubs/scripted.ts'
import {
  EventRecorder,
  Informer,
  KubeCache,
  KubeClient,
  LeaderElector,
  attachDebugLog,
  triesOf,
  waitFor,
  waitForCondition,
} from '../../index.ts'

const THROTTLED = { status: 429, headers: { 'retry-after': '1' } }
const UNAVAILABLE = { status: 503 }
const SILENT = { after: 600_000 }
const ignore = () => {}

function start(...args: Parameters<typeof setup>) {
  const scripted = setup(args[0], { warn: ignore, ...args[1] })
  const { session, fetch } = scripted
  const kube = new KubeClient({ baseURL: BASE, session, fetch })
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  const lines: string[] = []
  attachDebugLog(session, (line) => lines.push(line))
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  return { ...scripted, kube, maps, lines, signal: stop.signal }
}

const OWNERS: Record<string, (started: ReturnType<typeof start>) => unknown> = {
  'a wait': ({ maps, signal }) => waitForCondition(maps, 'a', 'Ready', { signal }).catch(ignore),
  "an informer's watch": ({ maps, signal }) => new Informer(maps, { signal }).start(),
  "an informer's list": ({ maps, signal }) => new Informer(maps, { signal, watchList: false }).start(),
  'an election': ({ kube, signal }) => {
    const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
    return new LeaderElector(leases, { name: 'a', identity: 'me' }).run(async () => {}, { signal }).catch(ignore)
  },
  'an Event': ({ kube }) =>
    new EventRecorder(kube, { component: 'test' }).normal(configMap('a', '1').body as never, 'Done', 'done'),
}

describe.each(Object.entries(OWNERS))('%s', (_, begin) => {
  it('reports its attempts as one request', async () => {
    let draws = 0
    const started = start([THROTTLED, THROTTLED, SILENT], { random: () => ++draws / 100 })
    const seen: string[] = []
    const requests = new Set()
    for (const name of ['try', 'wait', 'retry'] as const) {
      started.session.on(name, ({ request, attempt }: { request: object; attempt: number }) => {
        seen.push(`${name} ${attempt}`)
        requests.add(request)
      })
    }
    begin(started)
    await started.clock.step(3000)
    expect(seen).toEqual(['try 1', 'wait 1', 'retry 2', 'wait 2', 'retry 3'])
    expect(requests.size).toBe(1)
    expect(started.session.stats().waitedMs).toBe(started.times().at(-1))
  })

  it('emits wait only for a request that has emitted try, even if two reads are shared', async () => {
    const started = start([THROTTLED])
    const tried = new WeakSet()
    const known = new Set<boolean>()
    started.session.on('try', ({ request }) => tried.add(request))
    started.session.on('wait', ({ request }) => known.add(tried.has(request)))
    begin(started)
    begin(started)
    await started.clock.step(3000)
    expect([...known]).toEqual([true])
  })
})

describe('during an outage', () => {
  it("each of an informer's errors has its own attempts", async () => {
    const { maps, signal, clock } = start([UNAVAILABLE])
    const errors: unknown[] = []
    new Informer(maps, { signal, watchList: false }).on('error', (error) => errors.push(error)).start()
    await clock.step(6000)
    const delays = [250, 500, 800, 800, 0]
    expect(errors.map((error) => triesOf(error)?.map(({ waitedMs }) => waitedMs))).toEqual([delays, delays])
  })

  it('informers retry at most twice a second, and leave the retry budget to calls', async () => {
    const { maps, signal, clock, times } = start([UNAVAILABLE], { share: false })
    for (let index = 0; index < 5; index++) new Informer(maps, { signal }).start()
    await clock.step(20_000)
    // That is more than the budget's 100 retries.
    expect(times().length).toBeGreaterThan(105)
    expect(times().length).toBeLessThanOrEqual(5 * 20 * 2)
    const error = maps.get('a', { waitForServerMs: 0 }).catch((thrown) => thrown)
    await clock.step(2000)
    expect(triesOf(await error)).toHaveLength(4)
  })

  it.each<[string, (context: ReturnType<typeof start>) => Promise<unknown>]>([
    ['waitFor', ({ maps, signal }) => waitFor(maps, 'a', Boolean, { signal })],
    ['whenSynced', ({ maps, signal }) => new Informer(maps, { signal }).start().whenSynced()],
    ["a view's wait", ({ maps, signal }) => new KubeCache().of(maps).waitForSession({ signal })],
  ])('an empty budget does not delay the retries of %s', async (_, wait) => {
    const attemptTimes = async (capacity: number) => {
      const context = start([UNAVAILABLE], { retryBudget: { capacity } })
      wait(context).catch(ignore)
      await context.clock.step(30_000)
      return context.times()
    }
    expect(await attemptTimes(0)).toEqual(await attemptTimes(100))
  })

  it.each([429, 503])('an empty budget causes no further errors after a %d', async (status) => {
    const countErrors = async (capacity: number) => {
      const { maps, signal, clock } = start([{ status }], { retryBudget: { capacity } })
      let errors = 0
      new Informer(maps, { signal }).on('error', () => errors++).start()
      await clock.step(40_000)
      return errors
    }
    expect(await countErrors(0)).toBe(await countErrors(100))
  })

  it("the timeout of a wait for an informer has the informer's attempts", async () => {
    const { maps, signal, clock } = start([UNAVAILABLE])
    const synced = new Informer(maps, { signal }).start().whenSynced({ timeoutMs: 1000 })
    const error = synced.catch((thrown) => thrown)
    await clock.step(1000)
    expect(triesOf(await error)).toHaveLength(3)
  })

  it('an informer reports no brief failure, even with an empty budget', async () => {
    const { maps, signal, clock } = start([UNAVAILABLE, UNAVAILABLE, SILENT], { retryBudget: { capacity: 0 } })
    const informer = new Informer(maps, { signal, watchList: false }).start()
    await clock.step(2000)
    expect(informer.lastError).toBeUndefined()
  })
})

it.each([
  [{ status: 500 }, {}, 'waiting 250 ms: the 500 may be transient'],
  [UNAVAILABLE, { waitForServerMs: 5000 }, 'giving up: waitForServerMs has run out'],
  [UNAVAILABLE, { waitForServerMs: 5000, maxWaitMs: 3000 }, 'giving up: maxWaitMs has run out'],
  [THROTTLED, { timeoutMs: 2500 }, 'giving up: timeoutMs has run out'],
  [THROTTLED, { waitForServerMs: 5000 }, 'giving up: timeoutMs has run out'],
  [THROTTLED, { maxWaitMs: 5000 }, 'giving up: maxWaitMs has run out'],
])('the debug log explains %j with %j', async (response, options, line) => {
  const { maps, clock, lines } = start([response])
  maps.get('a', options as object).catch(ignore)
  await clock.step(110_000)
  expect(lines).toContain(`freshread #1 ${line}`)
})

it("triesOf() has each attempt's resourceVersion if a retry listener aborts the call", async () => {
  const { maps, session } = start([configMap('a', '7'), { status: 400 }])
  const stop = new AbortController()
  await maps.create({ metadata: { name: 'a' } })
  session.on('retry', () => stop.abort())
  const error = await maps.get('a', { resourceVersion: '0', signal: stop.signal }).catch((thrown) => thrown)
  expect(triesOf(error)?.map(({ resourceVersion }) => resourceVersion)).toEqual(['7', ''])
})
