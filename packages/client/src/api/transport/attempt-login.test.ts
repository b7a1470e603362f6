import { FakeClock } from '@freshread/core/testing'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { idToken } from '../../../test/kubeconfig/identity-provider.ts'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { queueRefresh, read, temporaryServer, tokensOf } from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import {
  PODS,
  type RecordingServer,
  type Reply,
  reply,
  instantSession,
} from '../../../test/support/stubs/recording-server.ts'
import { connect } from '../../node/connect.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import type { SessionOptions } from '../../session/options.ts'
import { mayHaveBeenApplied } from '../../failures/write-outcome.ts'
import { KubeClient } from '../kube-client.ts'
import type { CallOptions } from './kube-request.ts'

let server: RecordingServer
let clock: FakeClock
/** Each call of the `token` function runs the next of these steps first. */
let logins: (() => unknown)[]
let loginCount: number
let events: string[]

beforeEach(async () => {
  server = await temporaryServer()
  clock = new FakeClock()
  logins = []
  loginCount = 0
  events = []
})

function clientWith(options: SessionOptions = {}, session = new FreshReadSession({ clock, ...options })): KubeClient {
  for (const name of ['try', 'retry', 'response', 'wait', 'unpin', 'end'] as const)
    session.on(name, () => void events.push(name))
  const token = async (): Promise<string> => {
    const number = ++loginCount
    await logins.shift()?.()
    return `${number}`
  }
  const kube = connect({ server: server.url, token, session })
  onTestFinished(() => kube.close())
  return kube
}

const poll = (kube: KubeClient, options?: CallOptions): Promise<object> =>
  kube.request({ method: 'GET', path: PODS, query: { resourceVersion: '0' } }, options)
const write = (kube: KubeClient, options?: CallOptions): Promise<object> =>
  kube.request({ method: 'POST', path: PODS, body: {} }, options)
const versions = (): (string | null)[] =>
  server.requests.map(({ url }) => new URL(url, server.url).searchParams.get('resourceVersion'))
const taking = (ms: number) => (): unknown => clock.step(ms)
const reset: Reply = (response) => void response.destroy()

function failWithReset(): never {
  throw Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' })
}

/** Makes the next login hang. Resolves, once it has begun, to a function that ends it. */
function hangNextLogin(): Promise<() => void> {
  return new Promise((begun) => logins.push(() => new Promise<void>((end) => begun(end))))
}

/** Steps the clock through each retry delay of a client, but not while a request is in flight. */
function skipDelays({ session }: KubeClient): void {
  session.on('wait', ({ delayMs }) => void setImmediate(() => void clock.step(delayMs)))
}

describe('a slow login', () => {
  it('costs no poll its pin', async () => {
    const kube = clientWith()
    await poll(kube)
    logins.push(taking(1000))
    for (const _ of [1, 2, 3]) await poll(kube)
    expect(versions()).toEqual(['0', '7', '7', '7'])
  })

  it('does not hold back another write', async () => {
    const kube = clientWith()
    const begun = hangNextLogin()
    const first = write(kube)
    const endLogin = await begun
    await clock.step(8000)
    await write(kube)
    endLogin()
    await first
    expect(events).not.toContain('wait')
  })

  it('between two attempts does not drop the pin', async () => {
    const kube = clientWith()
    skipDelays(kube)
    await poll(kube)
    server.replies.push(reply(503))
    logins.push(taking(0), taking(8000))
    await poll(kube)
    expect(versions()).toEqual(['0', '7', '7'])
  })

  it('between two attempts does not suggest an outage', async () => {
    const kube = clientWith()
    skipDelays(kube)
    server.replies.push(reply(429, undefined, { 'retry-after': '1' }))
    logins.push(taking(0))
    const begun = hangNextLogin()
    const retried = write(kube)
    const endLogin = await begun
    await clock.step(8000)
    await write(kube)
    endLogin()
    await retried
    expect(server.requests.map(({ method }) => method)).toEqual(['POST', 'POST', 'POST'])
  })

  it("counts in the call's duration, but not in the response's", async () => {
    const kube = clientWith()
    const durations: number[] = []
    for (const name of ['response', 'end'] as const)
      kube.session.on(name, ({ durationMs }) => void durations.push(durationMs))
    logins.push(taking(8000))
    await poll(kube)
    expect(durations).toEqual([0, 8000])
  })

  it('leaves the caller a 429 whose Retry-After no longer fits the timeout', async () => {
    const kube = clientWith()
    skipDelays(kube)
    logins.push(taking(2500))
    server.replies.push(reply(429, {}, { 'retry-after': '2' }))
    await expect(poll(kube, { timeoutMs: 4000 })).rejects.toMatchObject({ code: 429 })
  })

  it('is not repeated for the read that replaces a slow pin', async () => {
    const kube = clientWith({ fallback: 'unpin' })
    await write(kube)
    server.replies.push(() => {})
    const polled = poll(kube)
    await expect.poll(() => server.requests).toHaveLength(2)
    await clock.step(250)
    await polled
    expect(tokensOf(server)).toEqual(['1', '2', '2'])
  })

  it('is not joined by a later read that has a login of its own', async () => {
    const kube = clientWith({ share: true })
    const begun = hangNextLogin()
    poll(kube).catch(() => {})
    await begun
    await clock.step(5000)
    await poll(kube)
    expect(tokensOf(server)).toEqual(['2'])
  })

  it('keeps reads and writes in the order of their calls', async () => {
    const kube = clientWith()
    const methods: string[] = []
    kube.session.on('try', ({ method }) => void methods.push(method))
    const login = Promise.withResolvers<void>()
    logins.push(...Array.from({ length: 4 }, () => () => login.promise))
    const remove = (name: string): Promise<object> => kube.request({ method: 'DELETE', path: `${PODS}/${name}` })
    const calls = [remove('a'), poll(kube), remove('b'), poll(kube)]
    await expect.poll(() => loginCount).toBe(4)
    login.resolve()
    await Promise.all(calls)
    expect(methods).toEqual(['DELETE', 'GET', 'DELETE', 'GET'])
  })
})

describe('a call that ends during its login', () => {
  async function timeOut(call: () => Promise<unknown>): Promise<unknown> {
    const begun = hangNextLogin()
    const failure = call().catch((error: unknown) => error)
    await begun
    await clock.step(5000)
    return failure
  }

  it.each([poll, write])('rejects at its timeout, and emits its events (%#)', async (call) => {
    const kube = clientWith()
    expect(await timeOut(() => call(kube, { timeoutMs: 5000 }))).toMatchObject({ name: 'TimeoutError' })
    await expect.poll(() => events).toEqual(['try', 'response', 'end'])
  })

  it('does not suggest an outage', async () => {
    const kube = clientWith()
    await timeOut(() => write(kube, { timeoutMs: 5000 }))
    skipDelays(kube)
    await write(kube)
    expect(events).not.toContain('wait')
  })

  it('does not suggest an outage if another read has joined it', async () => {
    const kube = clientWith({ share: true })
    const get = (): Promise<object> => kube.request({ method: 'GET', path: `${PODS}/a` }, { timeoutMs: 500 })
    const begun = hangNextLogin()
    const first = get().catch(() => {})
    await begun
    await clock.step(100)
    const second = get().catch(() => {})
    await clock.step(0)
    const restarted = hangNextLogin()
    await clock.step(400)
    await Promise.all([first, restarted])
    skipDelays(kube)
    await write(kube)
    await clock.step(100)
    await second
    expect(events).not.toContain('wait')
  })

  it("rejects with its signal's reason", async () => {
    const controller = new AbortController()
    logins.push(() => controller.abort('gone'))
    await expect(write(clientWith(), { signal: controller.signal })).rejects.toBe('gone')
  })

  it('sends nothing after its client has closed', async () => {
    const kube = clientWith()
    logins.push(() => kube.close())
    await expect(write(kube)).rejects.toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
    expect(server.requests).toEqual([])
  })
})

describe('a failed login', () => {
  const failure = (code?: string) => Object.assign(new Error('no token'), { code })

  it.each([
    [undefined, {}],
    ['ECONNREFUSED', { waitForServerMs: 0 }],
    ['ECONNRESET', {}],
  ])('with the code %s fails a write for certain, at once and with its own error', async (code, options) => {
    const error = failure(code)
    logins.push(() => Promise.reject(error))
    const kube = clientWith(options)
    skipDelays(kube)
    await expect(write(kube)).rejects.toBe(error)
    expect(mayHaveBeenApplied(error)).toBe(false)
    expect(loginCount).toBe(1)
  })

  it("keeps an earlier attempt's doubt", async () => {
    const error = failure()
    server.replies.push(reply(502))
    logins.push(taking(0), () => Promise.reject(error))
    await expect(write(clientWith({}, instantSession({ waitForServerMs: 0 })), { idempotent: true })).rejects.toBe(
      error,
    )
    expect(mayHaveBeenApplied(error)).toBe(true)
  })

  it.each([
    [[], false],
    [[401], false],
    [[502, 401], true],
  ])('in a headers function, after the responses %j, leaves the doubt %s', async (statuses, isInDoubt) => {
    const error = failure()
    server.replies.push(...statuses.map((status) => reply(status)))
    const headers = () => (server.replies.length > 0 ? {} : Promise.reject(error))
    const kube = new KubeClient({ baseURL: server.url, headers, session: instantSession({ waitForServerMs: 0 }) })
    await expect(write(kube, { idempotent: true })).rejects.toBe(error)
    expect(mayHaveBeenApplied(error)).toBe(isInDoubt)
  })

  it('is blamed by the warning and by a timeout', async () => {
    const warnings: string[] = []
    logins.push(...Array.from({ length: 100 }, () => failWithReset))
    const kube = clientWith({ warn: (text) => warnings.push(text) })
    await expect(settle(clock, poll(kube, { timeoutMs: 10_000 }))).rejects.toThrow('the login failed: read ECONNRESET')
    expect(warnings).toEqual([expect.stringContaining('was not contacted, because the login service is unavailable')])
  })

  it('is retried if the connection of a token function resets', async () => {
    logins.push(failWithReset)
    await poll(clientWith({}, instantSession()))
    expect(tokensOf(server)).toEqual(['2'])
  })

  it('is retried if the connection to an OIDC provider resets', async () => {
    const provider = await temporaryServer()
    const token = idToken('2100-01-01')
    provider.replies.push(reset)
    queueRefresh(provider, reply(200, { id_token: token }))
    const config = { 'idp-issuer-url': provider.url, 'client-id': 'id', 'refresh-token': 'first' }
    const kubeconfig = kubeconfigFile({ server: server.url }, { 'auth-provider': { name: 'oidc', config } })
    await read(connect({ kubeconfig, session: instantSession() }))
    expect(tokensOf(server)).toEqual([token])
  })

  it.each([poll, write])('emits `response` and `end` (%#)', async (call) => {
    logins.push(() => Promise.reject(new Error('denied')))
    await expect(call(clientWith())).rejects.toThrow('denied')
    expect(events).toEqual(['try', 'response', 'end'])
  })
})

describe('with maxConcurrentWrites', () => {
  it('each write logs in when it has its place', async () => {
    const kube = clientWith({ maxConcurrentWrites: 2 })
    const unfinished: number[] = []
    const count = (): number => unfinished.push(loginCount - events.filter((name) => name === 'response').length)
    logins.push(...Array.from({ length: 20 }, () => count))
    await Promise.all(Array.from({ length: 20 }, () => write(kube)))
    expect(loginCount).toBe(20)
    expect(Math.max(...unfinished)).toBe(2)
  })

  it("a token function's own write does not wait for the place of its caller", async () => {
    const kube = clientWith({ maxConcurrentWrites: 1 })
    logins.push(() => write(kube))
    await write(kube)
    expect(tokensOf(server)).toEqual(['2', '1'])
  })
})
