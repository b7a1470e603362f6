import { FakeClock } from '@freshread/core/testing'
import { type HttpMethod, RequestContext, ResponseContext, wrapHttpLibrary } from '@kubernetes/client-node'
import { create } from 'axios'
import * as undici from 'undici'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../test/support/time-limits.ts'
import {
  POD,
  PODS,
  type RecordingServer,
  reply,
  startRecordingServer,
  throttled,
  instantSession,
  pinnedSession,
} from '../../test/support/stubs/recording-server.ts'
import { KubeClient } from '../api/kube-client.ts'
import type { KubeError } from '../api/kube-error.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { attachFreshRead } from './axios/axios.ts'
import { freshReadHttpLibrary } from './client-node/http-library.ts'
import { wrapFetch } from './fetch/fetch.ts'
import { freshReadInterceptor } from './undici/undici.ts'

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

/** Passes on only the method and the URL, so no option can mark the request. */
type Send = (method: string, url: string) => Promise<{ status: number; text: string }>
type Layer = (session: FreshReadSession, next: Send) => Send

const fromFetch =
  (fetch: (url: string, init: { method: string }) => Promise<Pick<Response, 'status' | 'text'>>): Send =>
  async (method, url) => {
    const response = await fetch(url, { method })
    return { status: response.status, text: await response.text() }
  }
const toFetch = (next: Send) => async (url: unknown, init?: RequestInit) => {
  const { status, text } = await next(init!.method!, String(url))
  return new Response(text, { status })
}
const later =
  (next: Send): Send =>
  (method, url) =>
    new Promise(setImmediate).then(() => next(method, url))
const network = fromFetch(fetch)

const layers: Record<string, Layer> = {
  fetch: (session, next) => fromFetch(wrapFetch(toFetch(next), session)),
  KubeClient: (session, next) => (method, url) =>
    new KubeClient({ baseURL: server.url, session, fetch: toFetch(next) })
      .request({ method, path: url.slice(server.url.length) })
      .then(
        (body) => ({ status: 200, text: JSON.stringify(body) }),
        ({ code, status }: KubeError) => ({ status: code, text: JSON.stringify(status) }),
      ),
  axios(session, next) {
    const instance = create({
      responseType: 'text',
      async adapter(config) {
        const { status, text } = await next(config.method!.toUpperCase(), create().getUri(config))
        return { status, statusText: '', data: text, headers: {}, config }
      },
    })
    attachFreshRead(instance, session)
    return (method, url) => instance.request({ method, url }).then(({ status, data }) => ({ status, text: data }))
  },
  'client-node': (session, next) => async (method, url) => {
    const inner = wrapHttpLibrary({
      async send(request) {
        const { status, text } = await next(request.getHttpMethod(), request.getUrl())
        return new ResponseContext(status, {}, { text: async () => text } as never)
      },
    })
    const response = await freshReadHttpLibrary(session, inner)
      .send(new RequestContext(url, method as HttpMethod))
      .toPromise()
    return { status: response.httpStatusCode, text: await response.body.text() }
  },
  undici(session, next) {
    const toNext: undici.Dispatcher['dispatch'] = ({ method, origin, path }, handler) => {
      const controller = {} as undici.Dispatcher.DispatchController
      void next(method, origin + path).then(({ status, text }) => {
        handler.onResponseStart!(controller, status, {})
        handler.onResponseData!(controller, Buffer.from(text))
        handler.onResponseEnd!(controller, {})
      })
      return true
    }
    const dispatcher = new undici.Agent().compose(() => toNext, freshReadInterceptor(session))
    return fromFetch((url, init) => undici.fetch(url, { ...init, dispatcher }))
  },
}

const unavailable = Array.from({ length: 20 }, () => reply(503))
const sentUrls = () => server.requests.splice(0).map(({ url }) => url)

/** A write, a pinned read and a read that keeps failing. */
async function exercise(stack: (session: FreshReadSession) => Send) {
  const session = instantSession({ random: () => 0, plainReads: 'pin', waitForServerMs: 0 })
  const send = stack(session)
  server.replies.splice(0, Infinity, reply(200, POD), reply(200, POD), ...unavailable)
  const url = `${server.url}${PODS}/a`
  const responses = [await send('PUT', url), await send('GET', url), await send('GET', url)]
  return { responses, requests: sentUrls(), stats: session.stats() }
}

describe.each(Object.entries(layers))('%s', (_, outer) => {
  it.each(Object.entries(layers))('behaves the same over %s', async (_, inner) => {
    const alone = await exercise((session) => outer(session, network))
    expect(alone.requests).toHaveLength(6)
    expect(await exercise((session) => outer(session, later(inner(session, network))))).toEqual(alone)
    const other = instantSession()
    expect(await exercise((session) => outer(session, later(inner(other, network))))).toEqual(alone)
    expect(other.stats()).toMatchObject({ write: 1, retry: 0 })
  })

  // A KubeClient makes a call of its own, with its own limit.
  const adapters = Object.entries(layers).filter(([name]) => name !== 'KubeClient')

  it.each(adapters)("applies its timeoutMs, not that of another session's %s", async (_, inner) => {
    const clock = new FakeClock(0)
    const silent = vi.fn<Send>(() => new Promise(() => {}))
    const below = inner(new FreshReadSession({ clock, timeoutMs: 1000 }), silent)
    const send = outer(new FreshReadSession({ clock, timeoutMs: 5000 }), later(below))
    const ended = vi.fn<() => void>()
    const call = send('POST', server.url + PODS).then(ended, ended)
    await vi.waitUntil(() => silent.mock.calls.length > 0, { timeout: WAIT_TIMEOUT_MS, interval: 1 })
    await clock.step(4999)
    await new Promise(setImmediate)
    expect(ended).not.toHaveBeenCalled()
    await clock.step(1)
    await call
    expect(silent).toHaveBeenCalledOnce()
  })
})

describe('with the session in the global dispatcher', () => {
  async function setUp() {
    const session = await pinnedSession(server)
    const original = undici.getGlobalDispatcher()
    undici.setGlobalDispatcher(new undici.Agent().compose(freshReadInterceptor(session)))
    onTestFinished(() => undici.setGlobalDispatcher(original))
    const pods = new KubeClient({ baseURL: server.url, session }).resource('v1', 'pods').in('default')
    return { session, pods, url: `${server.url}${PODS}/a` }
  }

  it('leaves the read of createOrUpdate consistent, and pins an identical concurrent read', async () => {
    const { pods, url } = await setUp()
    await Promise.all([pods.createOrUpdate(POD, () => {}), fetch(url)])
    expect(sentUrls().toSorted()).toEqual([`${PODS}/a`, `${PODS}/a?resourceVersion=7`])
  })

  it('does not multiply retries', async () => {
    const { pods } = await setUp()
    server.replies.push(...unavailable)
    await expect(pods.get('a', { waitForServerMs: 0 })).rejects.toMatchObject({ code: 503 })
    expect(server.requests).toHaveLength(4)
  })

  it('respects freshRead: false', async () => {
    const { session, url } = await setUp()
    const instance = create({ adapter: 'fetch' })
    attachFreshRead(instance, session)
    await session.fetch(url, { freshRead: false })
    await instance.get(url, { freshRead: false } as object)
    expect(sentUrls()).toEqual([`${PODS}/a`, `${PODS}/a`])
  })
})

it.each([
  ['another resource', '/api/v1/namespaces/default/secrets', '{}'],
  ['another body', PODS, '{"a":1}'],
])("retries and records a transport's own request for %s", async (_, path, body) => {
  // The instant clock would make the outer write look late, and the session would hold back the inner one's retry.
  const session = instantSession({ waitForServerMs: 0 })
  const transport: typeof fetch = async (url, init) => {
    await session.fetch(server.url + path, { method: 'POST', body })
    return fetch(url, init)
  }
  server.replies.push(throttled)
  await wrapFetch(transport, session)(server.url + PODS, { method: 'POST', body: '{}' })
  expect(session.stats()).toMatchObject({ write: 2, retry: 1 })
})

it('tells a wrapped global fetch to pass a request on, even if axios lists other adapters first', async () => {
  const session = instantSession()
  const send = vi.spyOn(globalThis, 'fetch')
  onTestFinished(() => send.mockRestore())
  const http = create({ adapter: ['xhr', 'fetch'] })
  attachFreshRead(http, session)
  await http.put(`${server.url}${PODS}/a`, {})
  expect(send).toHaveBeenCalledExactlyOnceWith(expect.anything(), expect.objectContaining({ freshRead: false }))
})
