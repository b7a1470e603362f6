import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { BASE, LIST, OBJECT } from '../../../test/support/stubs/scripted-session.ts'
import { type Scripted, configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { type FreshRequestInit, wrapFetch } from '../../adapters/fetch/fetch.ts'
import { connect } from '../../node.ts'
import { FreshReadSession } from '../fresh-read-session.ts'
import type { SessionOptions } from '../options.ts'

const FROM_SERVER = { 'audit-id': '1' }
const failure = (status: number, message: string): Scripted => ({
  status,
  headers: FROM_SERVER,
  body: { kind: 'Status', code: status, message },
})
const OK: Scripted = { ...configMap('a', '7'), headers: FROM_SERVER }
const BROKEN: Scripted = { broken: true }
const BAD_GATEWAY: Scripted = { status: 502, body: 'Bad Gateway' }
const UNAVAILABLE = failure(503, 'service unavailable')
const WEBHOOK = failure(500, 'Internal error occurred: failed calling webhook "check.example.com": EOF')
const NO_PROBE: Scripted = { status: 404, body: { kind: 'Status', details: { name: 'freshread-probe' } } }
const POST = { method: 'POST', body: '{}' }
const METRICS = `${BASE}/apis/metrics.k8s.io/v1beta1/pods/a`
const MINUTE = 60_000

function start(first: Scripted | ((url: URL) => Scripted), options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const warnings: string[] = []
  const session = new FreshReadSession({ clock, random: () => 0, warn: (text) => warnings.push(text), ...options })
  const server = { respond: first }
  const transport = scriptedFetch(clock, [
    (url) => (typeof server.respond === 'function' ? server.respond(url) : server.respond),
  ])
  const fetch = wrapFetch(transport.fetch, session)
  /** Starts a call, and resolves to its status, duration and requests. */
  const begin = async (url = OBJECT, init: FreshRequestInit = {}) => {
    const [startedAt, earlier] = [clock.now(), transport.sent.length]
    const status = await fetch(url, init).then(
      (response) => response.status,
      () => 0,
    )
    const sent = transport.sent.slice(earlier).map(({ method, url }) => `${method} ${url.split('/').at(-1)}`)
    return { status, ms: clock.now() - startedAt, sent }
  }
  const call = (...args: Parameters<typeof begin>) => settle(clock, begin(...args))
  return { clock, session, server, warnings, begin, call }
}

describe('once an outage is a minute old', () => {
  it('fails a read after one request and a quarter of a second', async () => {
    const { call } = start(BAD_GATEWAY)
    expect(await call()).toMatchObject({ status: 502, ms: MINUTE })
    expect(await call()).toEqual({ status: 502, ms: 250, sent: ['GET a'] })
  })

  it('emits give-up with the reason "outage"', async () => {
    const { call, session } = start(WEBHOOK)
    await call(LIST, POST)
    const events: object[] = []
    session.on('give-up', (event) => events.push(event))
    await call(LIST, POST)
    expect(events).toMatchObject([{ reason: 'outage', attempt: 1, outcome: { kind: 'unavailable' } }])
  })

  it('leaves a waiting call its whole wait', async () => {
    const { begin, clock, server } = start(BROKEN)
    void begin()
    await clock.step(59_000)
    const calls = Promise.all([begin(`${OBJECT}b`), begin(LIST, POST)])
    await clock.step(50_000)
    server.respond = OK
    expect(await settle(clock, calls)).toMatchObject([{ status: 200 }, { status: 200 }])
  })

  it('does not let a new read share the request of one that is waiting', async () => {
    const { begin, call, clock } = start(BROKEN, { share: true })
    void begin(METRICS)
    await clock.step(50_000)
    void begin()
    await clock.step(15_100)
    expect((await call()).ms).toBe(250)
  })

  it('still retries a 429, which ends the outage', async () => {
    const { call, server, clock } = start(BROKEN)
    await call()
    server.respond = () => (clock.now() < 70_000 ? { status: 429, headers: { 'retry-after': '1' } } : OK)
    expect((await call()).status).toBe(200)
  })

  it.each([
    ['a success', OK],
    ['a 404', NO_PROBE],
    ['a 401', failure(401, 'Unauthorized')],
  ])('waits again after %s', async (_, response) => {
    const { call, server } = start(BROKEN)
    await call()
    server.respond = response
    await call()
    server.respond = BROKEN
    expect((await call()).ms).toBe(MINUTE)
  })

  it('waits again after session.clear(), but not if that names another server', async () => {
    const { call, session } = start(BROKEN)
    await call()
    session.clear('https://other')
    expect((await call()).ms).toBe(250)
    session.clear(BASE)
    expect((await call()).ms).toBe(MINUTE)
    session.clear()
    expect((await call()).ms).toBe(MINUTE)
  })

  it('ends the quarter of a second when the session closes', async () => {
    const { begin, call, session, clock } = start(BROKEN)
    await call()
    const late = begin()
    await clock.step(10)
    await session.close()
    expect((await late).ms).toBe(10)
  })
})

describe('a held write in a long outage', () => {
  it('sends only its probe', async () => {
    const { call } = start(BROKEN)
    await call()
    expect(await call(LIST, POST)).toEqual({ status: 0, ms: 250, sent: ['GET freshread-probe'] })
  })

  it("fails at a silent probe's own timeout, without a second probe", async () => {
    const { call, server } = start(BROKEN)
    await call()
    server.respond = { after: 3_600_000 }
    const { ms, sent } = await call(LIST, POST)
    expect(ms).toBe(20_000)
    expect(sent.filter((request) => request === 'GET freshread-probe')).toHaveLength(1)
  })

  it("shares one probe with a burst's other writes after the recovery", async () => {
    const { begin, call, server, clock } = start(BROKEN)
    await call()
    server.respond = (url) => ({ ...(url.pathname.endsWith('probe') ? NO_PROBE : OK), after: 100 })
    const calls = await settle(clock, Promise.all(Array.from({ length: 20 }, () => begin(LIST, POST))))
    expect(calls.map(({ status }) => status)).toEqual(Array(20).fill(200))
    expect(calls[0]!.sent.filter((request) => request.startsWith('GET'))).toEqual(['GET freshread-probe'])
  })

  it('fails within half a second in a burst', async () => {
    const { begin, call, clock } = start(BROKEN)
    await call()
    const calls = await settle(clock, Promise.all(Array.from({ length: 20 }, () => begin(LIST, POST))))
    expect(Math.max(...calls.map(({ ms }) => ms))).toBeLessThanOrEqual(500)
  })

  it('is sent if its probe is only slow', async () => {
    const { call, server } = start(BROKEN)
    await call()
    server.respond = (url) => ({ ...(url.pathname.endsWith('probe') ? NO_PROBE : OK), after: 9000 })
    expect((await call(LIST, POST)).status).toBe(200)
  })

  it.each([
    ['the API server', OK],
    ['the gateway', { body: 'ok' }],
  ])("is sent behind a gateway that hides the probe's 404, if /readyz comes from %s", async (_, readiness) => {
    const { call, server } = start(BAD_GATEWAY)
    for (let count = 0; count < 3; count++) await call(LIST, POST)
    server.respond = ({ pathname }) => (pathname.endsWith('probe') ? BAD_GATEWAY : readiness)
    expect((await call(LIST, POST)).status).toBe(200)
  })

  it('does not request /readyz before the Retry-After of its probe', async () => {
    const { call, server } = start(BROKEN)
    await call()
    server.respond = { status: 503, headers: { 'retry-after': '5' } }
    expect((await call(LIST, POST)).sent).toEqual(['GET freshread-probe'])
  })
})

describe("an outage's age", () => {
  it('is not shortened by a shorter waitForServerMs', async () => {
    const { call, clock } = start(BROKEN, { waitForServerMs: 10_000 })
    for (let count = 0; count < 6; count++) expect((await call()).ms).toBe(10_000)
    expect(clock.now()).toBeLessThan(61_000)
    expect((await call()).ms).toBe(250)
  })

  it('is compared with a longer waitForServerMs', async () => {
    const { call } = start(BROKEN)
    const patient = { freshRead: { waitForServerMs: 100_000 } }
    await call()
    expect((await call(OBJECT, patient)).ms).toBe(100_000)
    expect((await call(OBJECT, patient)).ms).toBe(250)
  })

  it('never ends a wait of Infinity', async () => {
    const { call } = start(BROKEN)
    const endless = { freshRead: { waitForServerMs: Infinity, timeoutMs: 200_000 } }
    await call(OBJECT, endless)
    expect((await call(OBJECT, endless)).ms).toBe(200_000)
  })

  it("starts again after a probe's 404, even if the released write fails", async () => {
    const { call, clock, server } = start(BAD_GATEWAY)
    await call()
    server.respond = ({ pathname }) => (pathname.endsWith('freshread-probe') ? NO_PROBE : BROKEN)
    expect(await call(LIST, POST)).toMatchObject({ sent: ['GET freshread-probe', 'POST configmaps'] })
    await clock.step(1000)

    expect(await call()).toMatchObject({ status: 0, ms: MINUTE })
  })

  it('grows by at most ten seconds in a pause', async () => {
    const { call, clock } = start(BROKEN)
    await call(OBJECT, { freshRead: { waitForServerMs: 45_000 } })
    await clock.step(10 * MINUTE)
    expect((await call()).ms).toBe(MINUTE)
  })

  it.each([
    [14, 250],
    [16, MINUTE],
  ])('after %i minutes without a request, lets a call take %i ms', async (minutes, ms) => {
    const { call, clock } = start(BROKEN)
    await call()
    await clock.step(minutes * MINUTE)
    expect((await call()).ms).toBe(ms)
  })
})

describe('an outage belongs to', () => {
  const inNamespace = (namespace: string) => LIST.replace('default', namespace)
  const proxyOf = (pod: string) => `${BASE}/api/v1/namespaces/default/pods/${pod}/proxy/`
  type Call = [url: string, init?: FreshRequestInit]

  it.each<[string, Scripted, Call, Call, number]>([
    ['the cluster if that is unreachable', BROKEN, [METRICS], [OBJECT], 250],
    ['the cluster if etcd is down', failure(500, 'etcdserver: leader changed'), [METRICS], [OBJECT], 250],
    ['one cluster', BROKEN, [OBJECT], [OBJECT.replace('//h', '//other')], MINUTE],
    ['a whole resource', UNAVAILABLE, [METRICS], [`${METRICS}b`], 250],
    ['one resource', UNAVAILABLE, [METRICS], [OBJECT], MINUTE],
    ['one namespace of a webhook', WEBHOOK, [LIST, POST], [inNamespace('other'), POST], MINUTE],
    ['one verb of a webhook', WEBHOOK, [LIST, POST], [OBJECT, { ...POST, method: 'PUT' }], MINUTE],
    ['one proxied pod', UNAVAILABLE, [proxyOf('a')], [proxyOf('b')], MINUTE],
  ])('%s', async (_, response, first, second, ms) => {
    const { call } = start(response)
    await call(...first)
    expect((await call(...first)).ms).toBe(250)
    expect((await call(...second)).ms).toBe(ms)
  })

  it('its resource while other resources succeed', async () => {
    const { call } = start(({ href }) => (href === METRICS ? UNAVAILABLE : OK))
    await call(METRICS)
    await call(OBJECT)
    expect((await call(METRICS)).ms).toBe(250)
  })

  it('its resource, whose calls still wait for a restart of the server', async () => {
    const { call, server } = start(UNAVAILABLE)
    await call(METRICS)
    server.respond = BROKEN
    expect((await call(METRICS)).ms).toBe(MINUTE)
  })

  it("no cluster if one user's login fails", async () => {
    const { call, clock, session } = start(BROKEN)
    const token = () => Promise.reject(new TypeError('fetch failed', { cause: new Error('ECONNRESET') }))
    await using kube = connect({ server: BASE, session, token })
    const read = () => settle(clock, kube.request({ method: 'GET', path: '/api/v1/nodes' })).catch(() => clock.now())
    expect(await read()).toBeGreaterThanOrEqual(MINUTE)
    expect(await read()).toBeLessThan(MINUTE + 1000)
    expect((await call()).ms).toBe(MINUTE)
  })
})

describe('the warning', () => {
  it('says when calls stop waiting, once for an outage', async () => {
    const { call, warnings } = start(BAD_GATEWAY)
    for (let count = 0; count < 3; count++) await call()
    expect(warnings).toEqual([expect.stringMatching(/stop waiting for it after a minute, unless "waitForServerMs"/)])
  })

  it('appears once for a webhook that fails in many namespaces', async () => {
    const { begin, clock, warnings } = start(WEBHOOK)
    await settle(clock, Promise.all([...'abc'].map((name) => begin(LIST.replace('default', name), POST))))
    expect(warnings).toHaveLength(1)
  })
})

describe('a 500 for a log', () => {
  const LOG = `${BASE}/api/v1/namespaces/default/pods/a/log`
  const DEAD_NODE = failure(500, 'Get "https://10.0.0.1:10250/containerLogs/default/a/a": i/o timeout')

  it.each([
    ['is final after five seconds', LOG, 5000, 1],
    ['is retried if it came sooner', LOG, 4999, 4],
    ['does not set the rule for other reads', OBJECT, 5000, 4],
  ])('%s', async (_, url, after, attempts) => {
    const { call } = start({ ...DEAD_NODE, after })
    expect((await call(url)).sent).toHaveLength(attempts)
  })
})

describe('a Retry-After of two minutes', () => {
  const headers = { 'retry-after': '120' }

  it.each([502, 504, 520, 521, 522, 523, 524, 530])("is ignored in a gateway's %i", async (status) => {
    const { call, server, clock } = start(OK)
    server.respond = () => (clock.now() < 5000 ? { status, headers } : OK)
    expect((await call()).status).toBe(200)
  })

  it.each<[string, Scripted]>([
    ['a 429', { status: 429, headers }],
    ['a 503', { status: 503, headers }],
    ["the API server's 504", { status: 504, headers: { ...headers, ...FROM_SERVER } }],
    ['a 504 with a Status', { status: 504, headers, body: { kind: 'Status' } }],
  ])('is obeyed in %s', async (_, response) => {
    expect((await start(response).call()).sent).toHaveLength(1)
  })

  it("does not set the rule for a gateway's 32 seconds", async () => {
    const { call, server, clock } = start(OK)
    server.respond = () => (clock.now() < 5000 ? { status: 502, headers: { 'retry-after': '32' } } : OK)
    expect((await call()).ms).toBe(32_000)
  })
})
