import { FakeClock } from '@freshread/core/testing'
import axios, { type AxiosAdapter, AxiosError } from 'axios'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { BASE, LIST } from '../../../test/support/stubs/scripted-session.ts'
import { LIST_NOT_YET, type Scripted, configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { wrapFetch } from '../../adapters/fetch/fetch.ts'
import type { ApplyError } from '../../api/apply/apply-manifests.ts'
import { KubeClient, type KubeClientOptions } from '../../api/kube-client.ts'
import type { KubeError } from '../../api/kube-error.ts'
import { Informer } from '../../cache/informer.ts'
import { EventRecorder } from '../../controller/recorder/event-recorder.ts'
import { FreshReadSession } from '../fresh-read-session.ts'
import type { SessionOptions } from '../options.ts'
import { mayHaveBeenApplied } from '../../failures/write-outcome.ts'

const OK = configMap('a', '7')
const READY = { ...OK, headers: { 'audit-id': '1' } }
/** Without a name, creates do not wait for each other. */
const NEW = { metadata: { generateName: 'a-' } }
const GATEWAY = { status: 502, body: '<html>' }
const HANGS = { after: 3_600_000 }
const failure = (status: number, message: string, more: object = {}) => ({
  status,
  headers: { 'audit-id': '1' },
  body: { kind: 'Status', message, ...more },
})
const ABSENT = failure(404, 'not found', { details: { name: 'freshread-probe' } })
const WEBHOOK = failure(500, 'Internal error occurred: failed calling webhook "a.example.com": connection refused')
const METRICS = '/apis/metrics.k8s.io/v1beta1/namespaces/default/pods'

interface Seen {
  readonly method: string
  readonly path: string
  readonly now: number
  readonly user: string | null
  readonly isProbe: boolean
}

const healthy = ({ isProbe }: Seen): Scripted => ({ ...(isProbe ? ABSENT : OK), after: 10 })

function start(respond: (request: Seen) => Scripted, client: KubeClientOptions = {}, options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const warn = vi.fn()
  const session = new FreshReadSession({ clock, warn, random: () => 0.5, ...options })
  const seen: Seen[] = []
  const fetch = (url: RequestInfo | URL, init: RequestInit = {}) => {
    const path = String(url).replace(BASE, '')
    const user = new Headers(init.headers).get('authorization')
    const request = {
      method: init.method ?? 'GET',
      path,
      now: clock.now(),
      user,
      isProbe: path.includes('/freshread-probe'),
    }
    seen.push(request)
    return scriptedFetch(clock, [() => respond(request)]).fetch(url, init)
  }
  const kube = new KubeClient({ baseURL: BASE, fetch, session, ...client })
  /** Starts a call at a time, and records how and when it ends. */
  const at = (ms: number, call: () => Promise<unknown>) => {
    const end = {} as { ms: number; error: KubeError & Pick<ApplyError, 'applied' | 'failures'>; value: Response }
    const run = () =>
      call().then(
        (value) => Object.assign(end, { value, ms: clock.now() }),
        (error) => Object.assign(end, { error, ms: clock.now() }),
      )
    clock.setTimeout(run, ms - clock.now())
    return end
  }
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const writes = () => seen.filter(({ method }) => method !== 'GET')
  const probes = () => seen.filter(({ isProbe }) => isProbe)
  return { clock, warn, session, fetch, kube, maps, at, seen, writes, probes }
}

describe('a call', () => {
  it.each<[string, KubeClientOptions, SessionOptions, object, number]>([
    ['waits a minute for the server', {}, {}, {}, 60_000],
    ["waits for the session's waitForServerMs", {}, { waitForServerMs: 7000 }, {}, 7000],
    ["waits for the client's waitForServerMs", { waitForServerMs: 7000 }, {}, {}, 7000],
    ["waits until the client's timeoutMs", { timeoutMs: 7000 }, {}, {}, 7000],
    ['waits for its own, longer waitForServerMs', {}, {}, { waitForServerMs: 300_000 }, 300_000],
    ['is retried three times with waitForServerMs: 0', { waitForServerMs: 0 }, {}, {}, 2188],
  ])('%s', async (_, client, session, options, ms) => {
    const { maps, at, clock } = start(() => GATEWAY, client, session)
    const end = at(0, () => maps.get('a', options))
    await clock.step(400_000)
    expect(end.ms).toBe(ms)
  })

  it('of a derived client with another session times out after two minutes', async () => {
    const { kube, at, clock } = start(() => HANGS)
    const maps = kube
      .with({ session: new FreshReadSession({ clock }) })
      .resource('v1', 'configmaps', { namespace: 'a' })
    const end = at(1000, () => maps.get('a'))
    await clock.step(200_000)
    expect(end).toMatchObject({ ms: 121_000, error: { name: 'TimeoutError' } })
  })

  it.each([
    [500, 'get', 4],
    [408, 'get', 4],
    [500, 'idempotent', 4],
    [501, 'get', 1],
    [500, 'create', 1],
  ])('after a %d, a %s has %d attempts', async (status, verb, attempts) => {
    const { maps, at, clock, seen } = start(() => failure(status, 'boom'))
    at(0, () => (verb === 'get' ? maps.get('a') : maps.create(NEW, { idempotent: verb === 'idempotent' })))
    await clock.step(100_000)
    expect(seen).toHaveLength(attempts)
  })

  it("honours a 408's Retry-After", async () => {
    const { maps, at, clock, seen } = start(() => ({ status: 408, headers: { 'retry-after': '12' } }), undefined, {
      random: () => 0,
    })
    at(0, () => maps.get('a'))
    await clock.step(100_000)
    expect(seen.map(({ now }) => now)).toEqual([0, 12_000, 24_000])
  })
})

describe('a failure of admission', () => {
  const quota = failure(500, 'Internal error occurred: resource quota evaluation timed out')
  const policy = failure(
    503,
    'Resource kind example.com/v1, Kind=A not found. There can be a delay between when CustomResourceDefinitions are created and when they are available.',
  )
  const newKind = failure(
    422,
    "policy 'p' with binding 'p' denied request: error applying patch: failed to convert patch object to typed object: no corresponding type for example.com/v1, Kind=B",
  )
  const denial = failure(500, 'admission webhook "a" denied the request: failed calling webhook "b"')
  const conversion = failure(500, 'conversion webhook for example.com/v1, Kind=A failed: connection refused')

  it.each([
    ['a webhook', WEBHOOK, true],
    ['a quota', quota, true],
    ["a mutating policy that lacks a CRD's schema", policy, true],
    ['a mutating policy that lacks a new kind of a known group', newKind, true],
    ['a denial', denial, false],
    ['a conversion', conversion, false],
  ])('in %s is waited out only if it shows that nothing was stored', async (_, response, expected) => {
    const respond = ({ now }: Seen) => (now < 8000 ? response : OK)
    const [waiting, plain] = [start(respond), start(respond, { waitForServerMs: 0 })]
    const ends = [waiting, plain].map(({ at, maps }) => at(0, () => maps.create(NEW)))
    for (const { clock } of [waiting, plain]) await clock.step(20_000)
    expect(ends[0]!.error === undefined).toBe(expected)
    expect(ends[1]!.ms).toBe(0)
    expect(mayHaveBeenApplied(ends[1]!.error)).toBe(!expected)
    expect(waiting.probes()).toEqual([])
  })

  it.each(['configmaps', 'pods/a'])(
    'fails a delete of %s at once, and reports that it may have been applied',
    async (path) => {
      const { at, kube, clock } = start(() => WEBHOOK)
      const end = at(0, () => kube.request({ method: 'DELETE', path: `/api/v1/namespaces/default/${path}` }))
      await clock.step(100)
      expect(mayHaveBeenApplied(end.error)).toBe(true)
      expect(end.ms).toBe(0)
    },
  )

  it('does not lose an Event', async () => {
    const { kube, clock, writes } = start(({ now }) => (now < 8000 ? WEBHOOK : OK))
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'default', uid: '1' } }
    new EventRecorder(kube, { component: 'test' }).normal(object, 'Done', 'done')
    await clock.step(20_000)
    expect(writes().filter(({ now }) => now >= 8000)).toHaveLength(1)
  })

  it('delays an apply only once', async () => {
    const discovery = { body: { resources: [{ name: 'configmaps', kind: 'ConfigMap', namespaced: true }] } }
    const respond = ({ method, path }: Seen) => (method === 'GET' ? discovery : path.includes('/c?') ? OK : WEBHOOK)
    const { at, kube, clock } = start(respond)
    const end = at(0, () =>
      kube.apply(
        [...'abcd'].map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })),
        { fieldManager: 'test' },
      ),
    )
    await clock.step(300_000)
    expect(end.ms).toBe(60_000)
    expect(end.error.applied).toHaveLength(1)
  })
})

describe('new writes', () => {
  it('fail only if they were sent before the client could know of the interruption', async () => {
    const cases = fc.record({
      fault: fc.constantFrom<Scripted>(
        GATEWAY,
        { broken: true },
        { ...GATEWAY, after: 9000 },
        failure(500, 'etcdserver: no leader'),
      ),
      downMs: fc.integer({ min: 100, max: 45_000 }),
      intervalMs: fc.constantFrom(50, 200, 3000),
      abortMs: fc.nat(20_000),
    })
    const property = fc.property(cases, async ({ fault, downMs, intervalMs, abortMs }) => {
      const { maps, at, clock, writes, probes } = start((request) => (request.now < downMs ? fault : healthy(request)))
      const stop = new AbortController()
      clock.setTimeout(() => stop.abort(), abortMs)
      const ends = Array.from({ length: 60 }, (_, index) =>
        at(index * intervalMs, () => maps.create(NEW, index % 7 === 6 ? { signal: stop.signal } : {})),
      )
      await clock.step(200_000)
      expect(writes().filter(({ now }) => now >= 1000 && now < downMs)).toEqual([])
      const late = ends.filter(
        ({ error }, index) => error && error !== stop.signal.reason && index * intervalMs >= 1000,
      )
      expect(late).toEqual([])
      expect(writes().length).toBeLessThanOrEqual(ends.length)
      const during = probes().filter(({ now }) => now < downMs)
      expect(during.filter(({ now }, index) => now - (during[index - 5]?.now ?? -Infinity) < 1000)).toEqual([])
      expect(clock.pendingTimers).toBe(0)
    })
    await fc.assert(property, { numRuns: 8 })
  })

  it('send no probe to a healthy server, or after a slow request has ended', async () => {
    const { maps, at, clock, probes } = start(() => ({ ...OK, after: 1500 }))
    const ends = [0, 2000, 2500].map((ms) => at(ms, () => maps.create(NEW)))
    await clock.step(10_000)
    expect(ends.map(({ ms }) => ms)).toEqual([1500, 3500, 4000])
    expect(probes()).toEqual([])
  })

  it('wait for one shared probe while another request is slow', async () => {
    const { maps, at, clock, probes } = start((request) => (request.path.endsWith('/slow') ? HANGS : healthy(request)))
    at(0, () => maps.get('slow'))
    const ends = [2000, 2000, 2000, 5000].map((ms) => at(ms, () => maps.create(NEW)))
    await clock.step(10_000)
    expect(ends.map(({ ms }) => ms)).toEqual([2020, 2020, 2020, 5010])
    expect(probes().map(({ path }) => path)).toEqual([
      '/api/v1/namespaces/default/configmaps/freshread-probe?fieldValidation=Strict',
    ])
  })

  it("that are never sent fail with the outage's 502, and each emit a wait event", async () => {
    const { maps, at, clock, writes, session, warn } = start(() => GATEWAY)
    at(0, () => maps.create(NEW))
    const ends = Array.from({ length: 300 }, () => at(10, () => maps.create(NEW)))
    await clock.step(100_000)
    expect(ends.filter(({ error, ms }) => error.code !== 502 || ms !== 60_010 || mayHaveBeenApplied(error))).toEqual([])
    expect(writes()).toHaveLength(1)
    expect(session.stats()).toMatchObject({ wait: 300, write: 1 })
    expect(warn).toHaveBeenCalledOnce()
  })

  it('end at once with a timeout, a signal or close()', async () => {
    const { kube, maps, at, clock, writes } = start(() => GATEWAY)
    const stop = new AbortController()
    at(0, () => maps.create(NEW))
    const ends = [{ signal: stop.signal }, {}, { timeoutMs: 100 }].map((options) =>
      at(10, () => maps.create(NEW, options)),
    )
    at(3000, async () => stop.abort())
    at(4000, () => kube.close())
    await clock.step(4000)
    expect(ends.map(({ ms }) => ms)).toEqual([3000, 4000, 110])
    expect(ends.map(({ error }) => mayHaveBeenApplied(error))).toEqual([false, false, false])
    expect(ends[2]!.error.message).toContain('last error: The server responded with 502')
    expect(writes()).toHaveLength(1)
    expect(clock.pendingTimers).toBe(0)
  })

  it.each([
    ['a dry run', { path: '/api/v1/namespaces/default/configmaps', query: { dryRun: 'All' } }, {}],
    ['an access review', { path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews' }, {}],
    ['a write that may not wait', { path: '/api/v1/namespaces/default/configmaps' }, { waitForServerMs: 0 }],
  ])('are not held in the case of %s', async (_, request, options) => {
    const { kube, maps, at, clock, writes } = start(() => GATEWAY)
    at(0, () => maps.create(NEW))
    at(10, () => kube.request({ method: 'POST', body: {}, ...request }, options))
    await clock.step(10)
    expect(writes().map(({ now }) => now)).toEqual([0, 10])
  })

  it('that store nothing are retried like reads', async () => {
    const { maps, at, clock } = start(({ now }) => (now < 5000 ? GATEWAY : OK))
    const end = at(0, () => maps.create(NEW, { dryRun: 'All' }))
    await clock.step(10_000)
    expect(end).toHaveProperty('value')
  })

  it.each([5000, 17_000])('wait for only one round trip if a busy server takes %d ms to respond', async (after) => {
    const { maps, at, clock } = start((request) => ({ ...healthy(request), after }))
    for (let ms = 0; ms < 40_000; ms += 900) at(ms, () => maps.get(`a-${ms}`))
    const end = at(1200, () => maps.create(NEW))
    await clock.step(1200 + 2 * after)
    expect(end).toHaveProperty('value')
  })

  it("stay held if the transport's own timeout ends a probe", async () => {
    const timedOut = (): never => {
      throw Object.assign(new Error('timeout of 700ms exceeded'), { code: 'ECONNABORTED' })
    }
    const { maps, at, clock, writes } = start(({ now }) => (now === 0 ? GATEWAY : timedOut()))
    for (const ms of [0, 10]) at(ms, () => maps.create(NEW))
    await clock.step(3000)
    expect(writes()).toHaveLength(1)
  })

  it.each([
    ['a cached read', { method: 'GET', path: '/api/v1/nodes/a?resourceVersion=0' }, OK],
    ['a dry run', { method: 'POST', path: '/api/v1/nodes?dryRun=All' }, OK],
    ['a review', { method: 'POST', path: '/apis/authentication.k8s.io/v1/tokenreviews' }, OK],
    ['a metric', { method: 'GET', path: `${METRICS}/a` }, { body: { metadata: { name: 'a' } } }],
    ['a 403', { method: 'GET', path: '/api/v1/nodes/a' }, failure(403, 'denied')],
  ])('are not released by %s', async (_, request, response) => {
    const { kube, maps, at, clock, writes } = start(({ path }) => (path.includes('configmaps') ? HANGS : response))
    at(0, () => maps.create(NEW))
    at(1500, () => maps.create(NEW))
    at(2000, () => kube.request(request))
    await clock.step(10_000)
    expect(writes().filter(({ path }) => path.includes('configmaps'))).toHaveLength(1)
  })

  it("are released only for their own caller by a probe's 403", async () => {
    const { kube, at, clock, writes } = start(({ user }) =>
      user === 'Bearer denied' ? failure(403, 'denied') : GATEWAY,
    )
    const create = (token: string) => kube.with({ token }).resource('v1', 'configmaps', { namespace: 'a' }).create(NEW)
    at(0, () => create('first'))
    at(10, () => create('second'))
    at(10, () => create('denied'))
    await clock.step(5000)
    expect(writes().map(({ user }) => user)).toEqual(['Bearer first', 'Bearer denied'])
  })

  it('to an unavailable aggregated API are held without delaying writes to other APIs', async () => {
    const unavailable = { status: 503, body: 'service unavailable', headers: { 'audit-id': '1' } }
    const { kube, maps, at, clock, probes } = start((request) =>
      request.path.startsWith(METRICS) && request.now < 20_000 ? unavailable : healthy(request),
    )
    const create = () => kube.request({ method: 'POST', path: METRICS, body: {} })
    at(0, create)
    const [own, other] = [at(10, create), at(5000, () => maps.create(NEW))]
    await clock.step(30_000)
    expect(other.ms).toBe(5010)
    expect(own).toHaveProperty('value')
    expect(probes().filter(({ path }) => !path.startsWith(METRICS))).toEqual([])
  })

  it('through an adapter get the response of their own probe', async () => {
    const { fetch, session, at, clock, writes } = start(() => GATEWAY)
    const post = (body: string) => wrapFetch(fetch, session)(LIST, { method: 'POST', body })
    at(0, () => post('{"a":1}'))
    const end = at(10, () => post('{"a":2}'))
    await clock.step(70_000)
    expect(end.value.status).toBe(502)
    expect(mayHaveBeenApplied(end.value)).toBe(false)
    expect(writes()).toHaveLength(1)
  })

  it("are not delayed by other users' writes to a hung aggregated API", async () => {
    const { kube, maps, at, clock } = start((request) => (request.path.startsWith(METRICS) ? HANGS : healthy(request)))
    const create = (token: string) => kube.with({ token }).request({ method: 'POST', path: METRICS, body: {} })
    at(0, () => create('first'))
    for (let user = 0; user < 40; user++) at(1500, () => create(`user-${user}`))
    const end = at(1600, () => maps.create(NEW))
    await clock.step(2200)
    expect(end).toHaveProperty('value')
  })

  it.each([
    ['lost probes', HANGS, 57_000],
    ['throttled probes', { status: 429, headers: { 'retry-after': '8' } }, 20_000],
  ])('succeed after an outage with %s', async (_, response, downMs) => {
    const { maps, at, clock, writes } = start((request) =>
      request.now === 0 ? GATEWAY : request.now < downMs ? response : healthy(request),
    )
    at(0, () => maps.create(NEW))
    const end = at(10, () => maps.create(NEW))
    await clock.step(70_000)
    expect(end).toHaveProperty('value')
    expect(writes()).toHaveLength(2)
  })

  it('of one apply wait only once for a silent cluster', async () => {
    const discovery = { body: { resources: [{ name: 'configmaps', kind: 'ConfigMap', namespaced: true }] } }
    const { at, kube, clock } = start(({ path, now }) => (path === '/api/v1' ? discovery : now === 0 ? GATEWAY : HANGS))
    const objects = [...'abcd'].map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }))
    const end = at(0, () => kube.apply(objects, { fieldManager: 'test' }))
    await clock.step(300_000)
    expect(end.ms).toBeLessThan(65_000)
    expect(end.error.failures.at(-1)).toHaveProperty('error.code', 'ETIMEDOUT')
  })

  it('include TokenRequests', async () => {
    const { kube, at, clock, writes } = start(() => GATEWAY)
    const path = '/api/v1/namespaces/default/serviceaccounts/a/token'
    for (const ms of [0, 10]) at(ms, () => kube.request({ method: 'POST', path, body: {} }))
    await clock.step(1000)
    expect(writes()).toHaveLength(1)
  })

  it('succeed if an outage is followed by 429s from initializing caches', async () => {
    const throttled = { status: 429, headers: { 'retry-after': '1' } }
    const { maps, at, clock } = start(({ now }) => (now < 45_000 ? GATEWAY : now < 55_000 ? throttled : OK))
    at(0, () => maps.create(NEW))
    const end = at(10, () => maps.create(NEW))
    await clock.step(70_000)
    expect(end).toHaveProperty('value')
  })
})

it('an informer retries within three seconds for as long as a call waits for the server', async () => {
  const { maps, clock, seen } = start(({ now }) => (now < 59_000 ? GATEWAY : failure(403, 'denied')))
  const informer = new Informer(maps).on('error', () => {})
  informer.start()
  await clock.step(65_000)
  informer.stop()
  const times = [...seen.map(({ now }) => now), clock.now()]
  expect(Math.max(...times.slice(1).map((now, index) => now - times[index]!))).toBeLessThanOrEqual(3000)
})

it.each([
  [0, 0],
  [60_000, 60_000],
  [undefined, 60_000],
  [300_000, 300_000],
])('with waitForServerMs: %s, an informer backs off after %d ms of an outage', async (waitForServerMs, fromMs) => {
  const { maps, clock, seen } = start(() => GATEWAY, undefined, {
    ...(waitForServerMs !== undefined && { waitForServerMs }),
  })
  const informer = new Informer(maps).on('error', () => {})
  informer.start()
  await clock.step(fromMs + 180_000)
  informer.stop()
  const countIn = (startMs: number) => seen.filter(({ now }) => now >= startMs && now < startMs + 60_000).length
  if (fromMs > 0) expect(countIn(fromMs - 60_000)).toBeGreaterThan(60)
  expect(countIn(fromMs + 120_000)).toBeLessThanOrEqual(10)
})

it.each([2000, 7000, 14_600, 15_400])(
  'an informer reloads within three seconds of a restart of %d ms',
  async (recoveryMs) => {
    const list = { body: { kind: 'ConfigMapList', metadata: { resourceVersion: '7' }, items: [] } }
    const respond = ({ path, now }: Seen): Scripted => {
      if (path.includes('sendInitialEvents')) return failure(422, 'sendInitialEvents is forbidden')
      if (!path.includes('watch=')) return now === 0 || now >= recoveryMs ? list : GATEWAY
      return now < recoveryMs ? GATEWAY : failure(410, 'too old resource version', { code: 410, reason: 'Expired' })
    }
    const { maps, clock, seen } = start(respond, {}, { random: () => 0.999 })
    const informer = new Informer(maps).on('error', () => {})
    informer.start()
    await clock.step(recoveryMs + 3000)
    informer.stop()
    expect(seen.filter(({ path, now }) => now >= recoveryMs && !path.includes('watch='))).not.toEqual([])
  },
)

const LISTED = { body: { kind: 'ConfigMapList', metadata: { resourceVersion: '7' }, items: [] } }
const ETCD_ERROR = failure(500, 'etcdserver: leader changed')
const mapsOf = (kube: KubeClient, token: string) =>
  kube.with({ token }).resource('v1', 'configmaps', { namespace: 'a' })
const nameOf = ({ path }: Seen) => path.split('?')[0]!.split('/').at(-1)

describe('on a working cluster', () => {
  it('no write is held while storage answers at least once a second', async () => {
    const call = fc.record({
      verb: fc.constantFrom('get', 'list', 'patch', 'patch'),
      atMs: fc.nat(8000),
      slowMs: fc.constantFrom(0, 0, 1500, 9000),
      abortMs: fc.option(fc.nat(3000), { freq: 2 }),
      user: fc.constantFrom('a', 'b', 'c'),
    })
    const cases = fc.record({
      linkMs: fc.constantFrom(1, 100, 2500),
      beatMs: fc.constantFrom(400, 1000),
      beat: fc.constantFrom('get', 'list'),
      calls: fc.array(call, { minLength: 5, maxLength: 25 }),
    })
    const property = fc.property(cases, async ({ linkMs, beatMs, beat, calls }) => {
      const { kube, at, clock, probes, session } = start(({ path }) => ({
        ...(path.includes('labelSelector') ? LISTED : OK),
        after: linkMs + Number(/slow-(\d+)/.exec(path)?.[1] ?? 0),
      }))
      const send = (verb: string, user: string, name: string, signal?: AbortSignal) => {
        const maps = mapsOf(kube, user)
        if (verb === 'list') return maps.list({ labelSelector: name, signal }).all()
        return verb === 'get' ? maps.get(name, { signal }) : maps.patch(name, {}, 'merge', { signal })
      }
      for (let ms = 0; ms < 9000; ms += beatMs) at(ms, () => send(beat, 'a', 'beat'))
      for (const [index, { verb, atMs, slowMs, abortMs, user }] of calls.entries()) {
        const stop = new AbortController()
        at(linkMs + 1 + atMs, () => send(verb, user, `slow-${slowMs}-${index}`, stop.signal))
        if (abortMs) at(linkMs + 1 + atMs + abortMs, async () => stop.abort())
      }
      await clock.step(30_000)
      expect(probes()).toEqual([])
      expect(session.stats().wait).toBe(0)
    })
    await fc.assert(property, { numRuns: 25 })
  })

  it('a slow list holds no write', async () => {
    const { maps, at, clock, writes } = start(({ method }) => (method === 'GET' ? HANGS : { ...OK, after: 100 }))
    at(0, () => maps.list().all())
    for (const ms of [2000, 2040, 2080]) at(ms, () => maps.patch(`a-${ms}`, {}, 'merge'))
    await clock.step(3000)
    expect(writes().map(({ now }) => now)).toEqual([2000, 2040, 2080])
  })

  it('with a round trip of 2.5 s and a timeoutMs of 4 s, only one of 20 writes fails', async () => {
    const { maps, at, clock } = start((request) => ({ ...healthy(request), after: 2500 }))
    const ends = Array.from({ length: 20 }, (_, index) => at(index * 500, () => maps.create(NEW, { timeoutMs: 4000 })))
    await clock.step(20_000)
    expect(ends.flatMap(({ value }, index) => (value ? [] : index))).toEqual([2])
  })

  it("one user's queued writes do not delay another's probe", async () => {
    const { kube, at, clock } = start((request) => (request.user === 'Bearer queued' ? HANGS : healthy(request)))
    for (const ms of [0, ...Array(40).fill(1500)]) at(ms, () => mapsOf(kube, 'queued').create(NEW))
    const end = at(1600, () => mapsOf(kube, 'other').create(NEW))
    await clock.step(2100)
    expect(end).toHaveProperty('value')
  })

  it('waiting calls leave the retry budget to other calls', async () => {
    const { maps, at, clock } = start(
      ({ path, now }) => (path.endsWith('/b') && now > 9000 ? OK : ETCD_ERROR),
      undefined,
      { retryBudget: { capacity: 3 } },
    )
    at(0, () => maps.get('a'))
    const end = at(9000, () => maps.get('b', { waitForServerMs: 0 }))
    await clock.step(10_000)
    expect(end).toHaveProperty('value')
  })

  it("a refused impersonation does not delay another user's 403", async () => {
    const { kube, at, clock } = start(({ user }) => {
      if (user === 'Bearer a') return failure(403, 'User "a" cannot impersonate resource "users"')
      return failure(403, 'User "b" cannot get resource "configmaps"')
    })
    at(0, () => mapsOf(kube, 'a').get('a'))
    const end = at(100, () => mapsOf(kube, 'b').get('a'))
    await clock.step(20_000)
    expect(end).toMatchObject({ ms: 100, error: { code: 403 } })
  })

  it.each([
    [100, true],
    [0, false],
  ])(
    "with a retry budget of %d, a get's retry is sent before those of 25 failing pod proxy requests: %s",
    async (capacity, overtakes) => {
      const respond = ({ path, now }: Seen) => {
        if (path.includes('/proxy')) return failure(503, 'error trying to reach service')
        return now === 5000 ? ETCD_ERROR : OK
      }
      const { kube, maps, at, clock } = start(respond, undefined, { retryBudget: { capacity } })
      for (let pod = 0; pod < 25; pod++)
        at(0, () => kube.request({ method: 'GET', path: `/api/v1/namespaces/a/pods/${pod}/proxy/` }))
      const end = at(5000, () => maps.get('a'))
      await clock.step(15_000)
      expect(end).toHaveProperty('value')
      expect(end.ms < 5500).toBe(overtakes)
    },
  )
})

describe('if a gateway hides every error response', () => {
  const respond = ({ isProbe, now, method }: Seen) =>
    isProbe || now === 0 ? { broken: true } : method === 'GET' ? LISTED : OK

  it.each([
    [{}, 200],
    [{ resourceVersion: '0' }, 60_200],
    [{ continue: 'token' }, 60_200],
  ])('a write after a list with %j ends at %d ms', async (options, ms) => {
    const { kube, maps, at, clock } = start(respond)
    at(0, () => maps.create(NEW))
    at(100, () => kube.resource('v1', 'pods').list(options).all())
    const end = at(200, () => maps.create(NEW))
    await clock.step(70_000)
    expect(end.ms).toBe(ms)
    expect(end).toHaveProperty('value')
  })

  it('a slow successful list releases a held write, although probes fail meanwhile', async () => {
    const { maps, at, clock } = start((request) => ({ ...respond(request), after: request.isProbe ? 0 : 600 }))
    at(0, () => maps.create(NEW))
    const end = at(700, () => maps.create(NEW))
    at(1000, () => maps.list().all())
    await clock.step(2200)
    expect(end).toHaveProperty('value')
  })

  it.each([
    [5000, 60_000],
    [60_000, 60_000],
    [90_000, 90_000],
  ])('with waitForServerMs: %d, the oldest held write is sent alone after %d ms', async (waitForServerMs, ms) => {
    const { kube, maps, at, clock, writes } = start(
      (request) => ({ ...respond(request), after: request.user && !request.isProbe ? 100 : 0 }),
      { waitForServerMs },
    )
    at(0, () => maps.create(NEW))
    for (const user of ['a', 'b', 'c']) at(57_500, () => mapsOf(kube, user).create(NEW))
    await clock.step(100_000)
    expect(writes().map(({ now }) => now)).toEqual([0, ms, ms + 100, ms + 100])
    expect(writes()[1]!.user).toBe('Bearer a')
  })
})

describe('held writes', () => {
  it.each([
    ['a 502 confirms the doubt', GATEWAY, 20_100],
    ['a CORS error does not', { broken: true }, 3000],
  ])('behind a slow write stay held only if their probes show an outage: %s', async (_, probe, ms) => {
    const { maps, at, clock, writes } = start((request) => {
      if (!request.isProbe) return { ...OK, after: 3000 }
      return request.now < 20_000 ? probe : ABSENT
    })
    for (const startMs of [0, 1100]) at(startMs, () => maps.create(NEW))
    await clock.step(30_000)
    expect(writes()[1]!.now).toBe(ms)
  })

  it.each([HANGS, { broken: true }])('of a group that fails with %j stay held while others work', async (fault) => {
    const { kube, maps, at, clock } = start((request) =>
      request.path.startsWith(METRICS) && request.now < 9000 ? fault : healthy(request),
    )
    at(0, () => kube.request({ method: 'GET', path: METRICS }, { timeoutMs: 100 }))
    at(200, () => maps.get('a'))
    const end = at(300, () => kube.request({ method: 'POST', path: METRICS, body: {} }))
    await clock.step(12_000)
    expect(end).toHaveProperty('value')
  })

  it('are not all released by a slow successful probe if later probes have failed', async () => {
    const { maps, at, clock, writes } = start(({ now }) => (now === 10 ? { ...ABSENT, after: 1500 } : GATEWAY))
    for (const ms of [0, 10, 10, 10, 10]) at(ms, () => maps.create(NEW))
    await clock.step(5000)
    expect(writes()).toHaveLength(2)
  })

  it('do not delay a write to another collection whose probe was refused', async () => {
    const { kube, maps, at, clock } = start(({ path, isProbe }) =>
      path.includes('events') ? ETCD_ERROR : isProbe ? failure(403, 'denied') : OK,
    )
    for (const ms of [0, 10]) at(ms, () => kube.resource('v1', 'events', { namespace: 'a' }).create(NEW as never))
    const end = at(20, () => maps.create(NEW))
    await clock.step(1000)
    expect(end).toHaveProperty('value')
  })

  describe.each([GATEWAY, HANGS])('whose probes get %j', (fault) => {
    it.each([20_000, 55_000, 65_000])('outlast a 75 s outage if they start after %d ms', async (startMs) => {
      const { maps, at, clock } = start((request) => (request.now < 75_000 ? fault : healthy(request)))
      at(0, () => maps.create(NEW))
      const end = at(startMs, () => maps.create(NEW))
      await clock.step(80_000)
      expect(end).toHaveProperty('value')
    })

    it.each([{}, { timeoutMs: 45_000 }])(
      'are sent just before their time ends if /readyz has no Audit-Id, with %j',
      async (options) => {
        const { maps, at, clock } = start(({ now, isProbe }) => (now === 0 || isProbe ? fault : OK))
        at(0, () => maps.create(NEW))
        const end = at(30_000, () => maps.create(NEW, options))
        await clock.step(90_000)
        expect(end).toHaveProperty('value')
        expect(end.ms).toBeGreaterThanOrEqual(28_000 + (options.timeoutMs ?? 60_000))
      },
    )

    it.each([
      fault,
      failure(403, 'denied'),
      failure(404, 'not found'),
      failure(500, '[-]etcd failed'),
      { headers: { 'content-type': 'text/html' }, body: '<html>' },
    ])('are never sent into a 90 s outage in which /readyz gets %j', async (readiness) => {
      const { maps, at, clock, writes } = start(
        (request) =>
          request.now >= 90_000 ? healthy(request) : request.path.startsWith('/readyz') ? readiness : fault,
        { timeoutMs: 10_000 },
      )
      const create = (): Promise<unknown> =>
        maps.create(NEW).catch((error) => (mayHaveBeenApplied(error) ? Promise.reject(error) : create()))
      at(0, () => maps.get('a'))
      const end = at(2000, create)
      await clock.step(93_000)
      expect(end).toHaveProperty('value')
      expect(writes()).toHaveLength(1)
    })
  })

  it.each([
    [30_000, {}],
    [30_000, { timeoutMs: 45_000 }],
    [2500, {}],
  ])('are released by /readyz after a minute, if they start after %d ms with %j', async (startMs, options) => {
    const { maps, at, clock } = start(({ now, isProbe }) => (now === 0 || isProbe ? GATEWAY : READY))
    at(0, () => maps.create(NEW, { timeoutMs: 1 }))
    const end = at(startMs, () => maps.create(NEW, options))
    await clock.step(60_600)
    expect(end).toHaveProperty('value')
    expect(end.ms).toBeGreaterThanOrEqual(60_000)
  })

  it.each([1, 20])('are released by /readyz in time, if %d start right after the failure', async (count) => {
    const { maps, at, clock } = start(({ now, isProbe }) => (now === 0 || isProbe ? GATEWAY : READY))
    at(0, () => maps.create(NEW))
    const end = at(1, () => Promise.all(Array.from({ length: count }, () => maps.create(NEW))))
    await clock.step(61_000)
    expect(end).toHaveProperty('value')
  })

  it('stay held until the server responds, if /readyz succeeds but other requests hang', async () => {
    const { maps, at, clock } = start(({ now, path }) => (path.startsWith('/readyz') || now >= 75_000 ? READY : HANGS))
    at(0, () => maps.create(NEW, { timeoutMs: 1 }))
    const end = at(30_000, () => maps.create(NEW))
    await clock.step(80_000)
    expect(end).toHaveProperty('value')
  })

  it.each([1, 2, 50])('alternate their probes with /readyz, with %d writes held', async (count) => {
    const { maps, at, clock, seen } = start(() => GATEWAY)
    for (const ms of [0, ...Array(count).fill(30_000)]) at(ms, () => maps.create(NEW))
    await clock.step(100_000)
    const sent = seen.filter(({ now }) => now >= 70_000 && now < 72_000)
    expect(sent.map(({ path }) => (path.startsWith('/readyz') ? 'r' : 'p')).join('')).toMatch(/^((rp){4}|(pr){4})$/)
    expect(clock.pendingTimers).toBe(0)
  })

  it('are released one at a time by /readyz, oldest first', async () => {
    let checks = 0
    const { maps, at, clock, writes } = start(({ path }) =>
      path.startsWith('/readyz') && checks++ === 0 ? READY : GATEWAY,
    )
    for (const [index, name] of [...'abcd'].entries()) at(index * 10_000, () => maps.patch(name, {}))
    await clock.step(100_000)
    expect(writes().map(nameOf)).toEqual(['a', 'b'])
  })

  it.each(['/api/v1/nodes', METRICS])("to %s keep a gateway's prefix and query for /readyz", async (path) => {
    const { session, fetch, at, clock } = start((request) =>
      request.path === '/k8s/a/readyz?route=b' || (request.now > 0 && request.method === 'POST') ? READY : GATEWAY,
    )
    const send = () => wrapFetch(fetch, session)(`${BASE}/k8s/a${path}?route=b`, { method: 'POST', body: '{}' })
    at(0, send)
    const end = at(30_000, send)
    await clock.step(61_000)
    expect(end.value.ok).toBe(true)
  })

  it.each([
    ['wait for a failing aggregated API although the server is ready', failure(503, 'unavailable'), 75],
    ['wait for a hanging aggregated API although the server is ready', HANGS, 76],
    ['pass a gateway that changes only the status of a 404', failure(502, 'not found', { code: 404 }), 60],
  ])('%s', async (_, probe, seconds) => {
    const { kube, at, clock, writes } = start((request) =>
      request.path.startsWith(METRICS) && request.now < 75_000
        ? probe
        : { ...healthy(request), headers: READY.headers },
    )
    for (const ms of [0, 30_000]) at(ms, () => kube.request({ method: 'POST', path: METRICS, body: {} }))
    await clock.step(80_000)
    expect(Math.floor(writes()[1]!.now / 1000)).toBe(seconds)
  })

  it.each([
    ['hang', HANGS],
    ['seem to fail at the server', failure(503, 'not found', { code: 404 })],
  ])('to a custom resource are sent in their last two seconds if only probes %s', async (_, probe) => {
    const { kube, at, clock } = start((request) =>
      request.now === 0 ? GATEWAY : request.isProbe ? probe : { ...healthy(request), headers: READY.headers },
    )
    const create = () => kube.request({ method: 'POST', path: '/apis/example.com/v1/widgets', body: {} })
    at(0, create)
    const end = at(30_000, create)
    await clock.step(95_000)
    expect(end).toHaveProperty('value')
  })

  it('are not sent into a hanging route by a timeout that ends within the first minute', async () => {
    const { maps, at, clock, writes } = start(({ now, path }) =>
      now === 0 ? GATEWAY : path.includes('readyz') ? READY : HANGS,
    )
    at(0, () => maps.create(NEW))
    at(50_000, () => maps.create(NEW, { timeoutMs: 9900 }))
    await clock.step(61_000)
    expect(writes()).toHaveLength(1)
  })

  it("are released by a lagging cache's 429 while a read keeps exceeding the caller's own server timeout", async () => {
    const timedOut = { ...failure(504, 'Timeout', { details: { retryAfterSeconds: 1 } }), after: 500 }
    const { kube, maps, at, clock } = start(({ path, isProbe }) =>
      isProbe ? LIST_NOT_YET : path.includes('timeout') ? timedOut : OK,
    )
    at(0, () => kube.request({ method: 'GET', path: '/api/v1/pods', query: { timeout: '500ms' } }))
    const end = at(1000, () => maps.create(NEW))
    await clock.step(70_000)
    expect(end.ms).toBe(4000)
  })

  it('are not sent into a new outage after an idle minute', async () => {
    const { maps, at, clock } = start((request) => (request.now < 106_000 ? GATEWAY : healthy(request)))
    at(0, () => maps.create(NEW))
    const end = at(100_000, () => maps.create(NEW))
    await clock.step(110_000)
    expect(end).toHaveProperty('value')
  })

  it('of one identity are sent in call order', async () => {
    const call = fc.record({
      user: fc.constantFrom('a', 'b'),
      gapMs: fc.nat(60),
      abortMs: fc.option(fc.nat(4000), { freq: 2 }),
    })
    const cases = fc.record({
      downMs: fc.integer({ min: 1, max: 3000 }),
      probe: fc.constantFrom(ABSENT, failure(403, 'denied')),
      latenciesMs: fc.array(fc.nat(900), { minLength: 1 }),
      calls: fc.array(call, { minLength: 2, maxLength: 80, size: 'max' }),
    })
    const property = fc.property(cases, async ({ downMs, probe, latenciesMs, calls }) => {
      let count = 0
      const { kube, maps, at, clock, writes } = start(({ now, isProbe }) =>
        now < downMs ? GATEWAY : { ...(isProbe ? probe : OK), after: latenciesMs[count++ % latenciesMs.length]! },
      )
      at(0, () => maps.create(NEW))
      let ms = 1
      const ends = calls.map(({ user, gapMs, abortMs }, index) => {
        const stop = new AbortController()
        if (abortMs) at(ms + abortMs, async () => stop.abort())
        return at((ms += gapMs), () => mapsOf(kube, user).patch(String(index), {}, 'merge', { signal: stop.signal }))
      })
      await clock.step(30_000)
      for (const name of ['Bearer a', 'Bearer b']) {
        const sent = writes()
          .filter(({ user }) => user === name)
          .map((write) => Number(nameOf(write)))
        expect(sent).toEqual(sent.toSorted((a, b) => a - b))
      }
      expect(ends.filter(({ value, error }) => !value && String(error?.name) !== 'AbortError')).toEqual([])
      expect(clock.pendingTimers).toBe(0)
    })
    await fc.assert(property, { numRuns: 15 })
  })

  it('are released in growing batches without waiting for responses, and one with waitForServerMs: 0 skips the queue', async () => {
    const { maps, at, clock, writes } = start(({ now, isProbe }) => (now < 1000 ? GATEWAY : isProbe ? ABSENT : HANGS))
    for (const ms of [0, ...Array(200).fill(500)]) at(ms, () => maps.create(NEW))
    at(1050, () => maps.create(NEW, { waitForServerMs: 0 }))
    await clock.step(2000)
    const counts = [1000, 1050, 1100, 1200].map((ms) => writes().filter(({ now }) => now === ms).length)
    expect(counts).toEqual([32, 1, 64, 104])
  })

  it.each([5000, 30_000])(
    "fail with the error of axios's timeout of %d ms, and an apply waits once",
    async (timeout) => {
      const { session, at, clock } = start(() => OK)
      const discovery = JSON.stringify({ resources: [{ name: 'configmaps', kind: 'ConfigMap', namespaced: true }] })
      const adapter: AxiosAdapter = async (config) => {
        if (config.url!.endsWith('/api/v1'))
          return { status: 200, statusText: '', headers: {}, config, data: discovery }
        await new Promise<void>((resolve) => clock.setTimeout(resolve, timeout))
        throw new AxiosError(`timeout of ${timeout}ms exceeded`, 'ECONNABORTED', config)
      }
      const kube = new KubeClient({
        axios: axios.create({ baseURL: BASE, timeout, adapter }),
        session,
      })
      const end = at(0, () =>
        kube.apply(
          [...'abcd'].map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })),
          { fieldManager: 'test' },
        ),
      )
      await clock.step(timeout + 65_000)
      expect(end.error.failures.at(-1)!.error).toMatchObject({ isAxiosError: true, code: 'ECONNABORTED' })
    },
  )
})

it.each([
  ['a gateway cannot reach it', GATEWAY],
  ['its storage is unavailable', ETCD_ERROR],
  ['failed calling webhook "a.example.com"', WEBHOOK],
  ['the connection failed', { broken: true }],
])('the warning of an outage says: %s', async (cause, response) => {
  const { maps, at, clock, warn } = start(() => response)
  at(0, () => maps.create(NEW, { idempotent: true }))
  await clock.step(10_000)
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(cause))
})

it('mayHaveBeenApplied() is false for a create that times out during discovery', async () => {
  const { kube, clock } = start(() => GATEWAY, { timeoutMs: 10_000 })
  const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const isInDoubt = leases.create(NEW).catch(mayHaveBeenApplied)
  await clock.step(10_000)
  expect(await isInDoubt).toBe(false)
})
