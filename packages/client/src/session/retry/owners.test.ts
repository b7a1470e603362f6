// The rules that hold because one loop owns each request. test/consistency/operations runs every operation through them.
import { FakeClock } from '@freshread/core/testing'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { BASE, OBJECT } from '../../../test/support/stubs/scripted-session.ts'
import { type Scripted, configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { wrapFetch } from '../../adapters/fetch/fetch.ts'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { type ApplyError } from '../../api/apply/apply-manifests.ts'
import { KubeClient, type KubeClientOptions } from '../../api/kube-client.ts'
import { KubeError } from '../../api/kube-error.ts'
import { waitForCondition, waitForJob, waitForRollout } from '../../workloads/wait/wait-for.ts'
import { WorkQueue } from '../../controller/queue/work-queue.ts'
import { triesOf } from '../../failures/history.ts'
import { FreshReadSession } from '../fresh-read-session.ts'
import type { SessionOptions } from '../options.ts'
import { mayHaveBeenApplied } from '../../failures/write-outcome.ts'
import { Backoff } from '../../failures/backoff.ts'

const OK = configMap('a', '7')
const NEW = { metadata: { name: 'a' } }
const THROTTLED = { status: 429, headers: { 'retry-after': '1' } }
const GATEWAY = { status: 502, body: '<html>' }
const failure = (status: number, message: string) => ({ status, body: { kind: 'Status', message } })
const DENIED = failure(403, 'User "jane" cannot get resource "configmaps"')
const ABSENT = { status: 404, body: { kind: 'Status', details: { name: 'freshread-probe' } } }
const refused = (): never => {
  throw new TypeError('fetch failed', { cause: { code: 'ECONNREFUSED', syscall: 'connect' } })
}
const throttling = (seconds: number) =>
  new KubeError(429, undefined, new Response(null, { headers: { 'retry-after': String(seconds) } }))

type Step = Scripted | ((url: URL, now: number) => Scripted)

function start(script: Step[], options: SessionOptions = {}, client: KubeClientOptions = {}) {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock, warn: vi.fn(), random: () => 0, share: true, ...options })
  const steps = script.map((step) => (typeof step === 'function' ? (url: URL) => step(url, clock.now()) : step))
  const { fetch, sent } = scriptedFetch(clock, steps)
  const kube = new KubeClient({ baseURL: BASE, fetch, session, ...client })
  /** Resolves to the call's error, if it has one. */
  const errorOf = async (call: Promise<unknown>) => {
    const ended = call.then(
      () => undefined,
      (error) => error,
    )
    await clock.step(600_000)
    return ended
  }
  return {
    clock,
    session,
    fetch,
    sent,
    kube,
    errorOf,
    maps: kube.resource('v1', 'configmaps', { namespace: 'default' }),
  }
}

describe('a read that succeeds alone and with waitForServerMs: 0', () => {
  const cases = fc.record({
    throttledMs: fc.constantFrom(0, 0, 3000, 20_000),
    downMs: fc.nat(3000),
    startsMs: fc.array(fc.nat(2500), { minLength: 1, maxLength: 20 }),
  })

  async function successes(
    { throttledMs, downMs, startsMs }: { throttledMs: number; downMs: number; startsMs: number[] },
    options: SessionOptions,
  ): Promise<boolean[]> {
    const respond: Step = (_, now) => (now < throttledMs ? THROTTLED : now < throttledMs + downMs ? refused() : OK)
    const { clock, maps } = start([respond], options)
    const results: boolean[] = []
    for (const [index, ms] of (startsMs as number[]).entries()) {
      clock.setTimeout(() => void maps.get('a').then(() => (results[index] = true), Boolean), ms)
    }
    await clock.step(120_000)
    return results
  }

  it.each([
    {},
    { share: true },
    { share: true, waitForServerMs: 0 },
    { waitForServerMs: 60 },
    { waitForServerMs: 1000 },
    { waitForServerMs: 10_000 },
  ])('also succeeds with %j', async (options) => {
    const property = fc.property(cases, async (given) => {
      // Queues pace the retries after a 429, so only one read then has a schedule that can be compared.
      const input = given.throttledMs ? { ...given, startsMs: [0] } : given
      const plain = await successes(input, { share: false, waitForServerMs: 0 })
      expect(await successes(input, { share: false, ...options })).toMatchObject({ ...plain })
    })
    const everyTenth = {
      throttledMs: 0,
      downMs: 2000,
      startsMs: Array.from({ length: 20 }, (_, index) => index * 100),
    }
    await fc.assert(property, { numRuns: 40, examples: [[everyTenth]] })
  })
})

it('counts the retries of discovery by their cause, as for any read', async () => {
  const { kube, errorOf } = start([THROTTLED, THROTTLED, THROTTLED, { status: 503 }, OK])
  expect(await errorOf(kube.version())).toBeUndefined()
})

it.each([
  ["a gateway's 502", GATEWAY, 200],
  ["an aggregated API's 503", { status: 503, body: 'service unavailable', headers: { 'audit-id': '1' } }, 403],
])('decides whether a waiting adapter retries a 403 after %s', async (_, first, expected) => {
  const { fetch, session, clock } = start([first, DENIED, OK])
  const response = wrapFetch(fetch, session)(OBJECT)
  await clock.step(5000)
  expect((await response).status).toBe(expected)
})

it('returns a lasting 403 after an outage, instead of a timeout', async () => {
  const { maps, errorOf } = start([GATEWAY, DENIED])
  expect(await errorOf(maps.get('a', { timeoutMs: 5000 }))).toMatchObject({ name: 'KubeError', code: 403 })
})

describe('a wait', () => {
  function startWait(script: Step[]) {
    const { kube, session, errorOf } = start(script)
    const pods = kube.resource('v1', 'pods', { namespace: 'default' })
    return { session, error: errorOf(waitForCondition(pods, 'a', 'Ready')) }
  }

  it('retries its read through an outage', async () => {
    const ready = { body: { metadata: { name: 'a' }, status: { conditions: [{ type: 'Ready', status: 'True' }] } } }
    const unavailable = failure(503, 'no backend')
    expect(await startWait([unavailable, unavailable, unavailable, ready]).error).toBeUndefined()
  })

  it('gives up after the 429s of one loop', async () => {
    const { session, error } = startWait([{ status: 429, headers: { 'retry-after': '8' } }])
    await error
    expect(session.stats().sent).toBe(14)
  })
})

it.each([
  ['in a delay', [GATEWAY], [502, 502, 502]],
  ['in an attempt', [GATEWAY, { ...GATEWAY, after: 5000 }], [502, 0]],
  ['in the first attempt', [{ ...GATEWAY, after: 5000 }], undefined],
])('triesOf has the attempts of a wait that times out %s', async (_, script, statuses) => {
  const { kube, errorOf } = start(script)
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  const error = await errorOf(waitForCondition(pods, 'a', 'Ready', { timeoutMs: 1000 }))
  expect(triesOf(error)?.map(({ status }) => status)).toEqual(statuses)
})

describe.each([
  ['503s', failure(503, 'no backend')],
  ['429s', { status: 429, headers: { 'retry-after': '20' } }],
])('if lists keep getting %s', (_, response) => {
  const metadata = { name: 'a', namespace: 'default', uid: '1', generation: 2, resourceVersion: '1' }
  const spec = { selector: { matchLabels: { app: 'a' } } }

  it("a failed Job's error arrives within the timeout", async () => {
    const body = { metadata, spec, status: { conditions: [{ type: 'Failed', status: 'True' }] } }
    const { kube, clock } = start([{ body }, response])
    const onError = vi.fn()
    waitForJob(kube.resource('batch/v1', 'jobs', { namespace: 'default' }), 'a', { timeoutMs: 2000 }).catch(onError)
    await clock.step(2000)
    expect(onError).toHaveBeenCalledWith(expect.objectContaining({ name: 'JobFailedError' }))
  })

  it('a failed rollout does not become a timeout', async () => {
    const exceeded = {
      type: 'Progressing',
      reason: 'ProgressDeadlineExceeded',
      message: 'ReplicaSet "a-1" has timed out',
    }
    const body = { metadata, spec, status: { observedGeneration: 2, conditions: [exceeded] } }
    const watch = { body: `${JSON.stringify({ type: 'ADDED', object: body })}\n` }
    const list = { body: { metadata: { resourceVersion: '1' }, items: [body] } }
    const respond = ({ pathname, search }: URL): Scripted => {
      if (!pathname.includes('/deployments')) return response
      if (search.includes('sendInitialEvents')) return failure(422, 'forbidden')
      return pathname.endsWith('/a') ? { body } : search.includes('watch=') ? { ...watch, after: 600_000 } : list
    }
    const { kube, errorOf } = start([respond])
    const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
    expect(await errorOf(waitForRollout(deployments, 'a', { timeoutMs: 10_000 }))).toMatchObject({
      code: 'ERR_ROLLOUT_FAILED',
    })
  })
})

it.each(['/api/v1/namespaces?dryRun=All', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'])(
  'knows that a lost POST to %s has stored nothing',
  async (path) => {
    const { fetch, session, clock } = start([GATEWAY])
    const response = wrapFetch(fetch, session)(BASE + path, { method: 'POST' })
    await clock.step(60_000)
    expect(mayHaveBeenApplied(await response)).toBe(false)
  },
)

describe('a timeout', () => {
  it.each([
    ['a network error', refused, 'fetch failed: ECONNREFUSED', { name: 'TypeError' }],
    ['a response', failure(503, 'no backend'), 'no backend', { name: 'KubeError', code: 503 }],
  ])('after %s has it in its message and cause', async (_, step, text, cause) => {
    const { maps, kube, errorOf } = start([step])
    for (const call of [() => maps.get('a', { timeoutMs: 5000 }), () => kube.version({ timeoutMs: 5000 })]) {
      const error = await errorOf(call())
      expect(error).toMatchObject({ name: 'TimeoutError', cause })
      expect(error.message).toContain(`(last error: ${text}`)
    }
  })

  it('in flight leaves a write in doubt, although its cause is a refused connection', async () => {
    const { maps, errorOf } = start([refused, ABSENT, { after: 9000 }])
    const error = await errorOf(maps.create(NEW, { timeoutMs: 5000 }))
    expect(error.cause.cause.code).toBe('ECONNREFUSED')
    expect(mayHaveBeenApplied(error)).toBe(true)
    expect(isNetworkFailure(error)).toBe(false)
  })

  it("of the application's own stays unchanged", async () => {
    const { maps, clock, errorOf } = start([refused])
    const stop = new AbortController()
    clock.setTimeout(() => stop.abort(new DOMException('Mine', 'TimeoutError')), 1000)
    const error = await errorOf(maps.get('a', { signal: stop.signal }))
    expect(error.message).toBe('Mine')
    expect(error).not.toHaveProperty('cause')
  })
})

it('sends a cached get with a timeout just above three seconds once', async () => {
  const { maps, sent, errorOf } = start([OK, { ...OK, after: 100 }])
  await maps.create(NEW)
  await errorOf(maps.get('a', { resourceVersion: '0', timeoutMs: 3050 }))
  expect(sent).toHaveLength(2)
})

describe("the API server's own 504", () => {
  const timeout = failure(504, 'Timeout: request did not complete within the allotted timeout')

  it.each([
    ['an idempotent write', 'create', true, 2],
    ['another write', 'create', false, 1],
    ['a read', 'get', false, 2],
  ])('of %s', async (_, verb, idempotent, attempts) => {
    const { maps, sent, errorOf } = start([timeout, OK])
    await errorOf(verb === 'get' ? maps.get('a', { idempotent }) : maps.create(NEW, { idempotent }))
    expect(sent.filter(({ url }) => !url.includes('freshread-probe'))).toHaveLength(attempts)
  })
})

it.each([
  ['PUT', 409, { server: 'nginx' }, true],
  ['DELETE', 404, { via: '1.1 gateway' }, true],
  ['PUT', 409, {}, false],
  ['PUT', 422, { server: 'nginx' }, false],
  ['POST', 409, { server: 'nginx' }, false],
])('takes a %s that got %d with the headers %j as possibly applied: %s', async (method, status, headers, expected) => {
  const { fetch, session } = start([{ status, headers }])
  const url = method === 'POST' ? OBJECT.replace(/\/a$/, '') : OBJECT
  expect(mayHaveBeenApplied(await wrapFetch(fetch, session)(url, { method }))).toBe(expected)
})

describe('an apply of five objects sends only the first into an outage, unless it cannot wait:', () => {
  const discovery = { body: { resources: [{ name: 'configmaps', kind: 'ConfigMap', namespaced: true }] } }
  const objects = [...'abcde'].map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }))
  const aggregated = { status: 503, body: 'service unavailable', headers: { 'audit-id': '1' } }

  it.each<[string, Step, object, number]>([
    ['refused connections', refused, {}, 1],
    ["a gateway's errors", GATEWAY, { idempotent: true }, 1],
    ["a gateway's errors for writes that cannot be repeated", GATEWAY, {}, 1],
    ["a gateway's errors without a wait", GATEWAY, { waitForServerMs: 0 }, 5],
    ['refused connections without a wait', refused, { waitForServerMs: 0 }, 5],
    ['timeouts', refused, { timeoutMs: 2000 }, 1],
    ["an aggregated API's errors", aggregated, { idempotent: true }, 1],
  ])('after %s', async (_, step, options, expected) => {
    const { kube, sent, errorOf } = start([discovery, step], {}, { waitForServerMs: 5000 })
    const error: ApplyError = await errorOf(kube.apply(objects, { fieldManager: 'test', ...options }))
    expect(error.failures).toHaveLength(5)
    expect(new Set(sent.filter(({ method }) => method !== 'GET').map(({ url }) => url)).size).toBe(expected)
  })

  it('does not count the unsent ones as possibly applied', async () => {
    const { kube, errorOf } = start([discovery, GATEWAY], {}, { waitForServerMs: 5000 })
    expect((await errorOf(kube.apply(objects, { fieldManager: 'test', idempotent: true }))).message).toContain(
      '1 of these may have',
    )
  })
})

describe('Backoff', () => {
  const create = (random?: () => number) =>
    new Backoff({ initialMs: 100, maxMs: 300 }, { clock: new FakeClock(), ...(random && { random }) })

  it('doubles up to its limit, until it is reset', () => {
    const backoff = create()
    expect([1, 2, 3].map(() => backoff.next())).toEqual([100, 200, 300])
    backoff.reset()
    expect(backoff.next()).toBe(100)
  })

  it('adds its jitter to a Retry-After, even beyond its limit', () => {
    expect(create(() => 0.5).next(throttling(8))).toBe(10_000)
  })
})

it.each([
  [60_000, 8000],
  [1000, 1000],
])('with a maxDelayMs of %d, requeues a key %d ms after a Retry-After of 8', async (maxDelayMs, expectedMs) => {
  const clock = new FakeClock(0)
  const onReady = vi.fn()
  new WorkQueue(clock, { baseDelayMs: 5, maxDelayMs }, onReady).addRateLimited('a', throttling(8))
  await clock.step(expectedMs - 1)
  expect(onReady).not.toHaveBeenCalled()
  await clock.step(1)
  expect(onReady).toHaveBeenCalledOnce()
})
