import { type HttpMethod, IsomorphicFetchHttpLibrary, RequestContext } from '@kubernetes/client-node'
import { create } from 'axios'
import * as undici from 'undici'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  PODS,
  type RecordingServer,
  startRecordingServer,
  instantSession,
} from '../../test/support/stubs/recording-server.ts'
import { KubeClient } from '../api/kube-client.ts'
import { attachFreshRead } from './axios/axios.ts'
import { freshReadHttpLibrary } from './client-node/http-library.ts'
import { wrapFetch } from './fetch/fetch.ts'
import { freshReadInterceptor } from './undici/undici.ts'

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

/** Like that of the abort-controller package, it has no `reason` or `throwIfAborted`. */
class PolyfilledSignal extends EventTarget {
  aborted = false
}

const path = `${PODS}/a`

describe.each<[string, (signal: AbortSignal) => Promise<unknown>]>([
  ['fetch', (signal) => wrapFetch(fetch, instantSession())(server.url + path, { signal })],
  [
    'KubeClient',
    (signal) =>
      new KubeClient({ baseURL: server.url, session: instantSession() }).request(
        { method: 'GET', path },
        { signal, timeoutMs: Infinity },
      ),
  ],
  [
    'undici',
    (signal) =>
      undici.request(server.url + path, {
        signal,
        dispatcher: new undici.Agent().compose(freshReadInterceptor(instantSession())),
      }),
  ],
  [
    'axios',
    (signal) => {
      const instance = create({ responseType: 'stream', proxy: false })
      attachFreshRead(instance, instantSession())
      return instance.get(server.url + path, { signal })
    },
  ],
  [
    'client-node',
    (signal) => {
      const request = new RequestContext(server.url + path, 'GET' as HttpMethod)
      request.setSignal(signal)
      return freshReadHttpLibrary(instantSession(), new IsomorphicFetchHttpLibrary()).send(request).toPromise()
    },
  ],
])('%s', (library, get) => {
  // undici listens to the caller's signal itself, so the session never receives that signal.
  it.skipIf(library === 'undici')('refuses a polyfilled signal before it sends anything', async () => {
    await expect(get(new PolyfilledSignal() as never)).rejects.toThrow('from the global AbortController')
    expect(server.requests).toHaveLength(0)
  })

  it.each([200, 503])('disconnects from a %i response of 700 MiB without retrying', async (status) => {
    const closed = Promise.withResolvers()
    server.replies.push((response) =>
      response
        .on('close', closed.resolve)
        .writeHead(status, { 'content-length': 700 * 2 ** 20 })
        .write('{'),
    )
    await expect(get(new AbortController().signal)).rejects.toThrow('exceeds the limit of 500 MiB')
    await closed.promise
    expect(server.requests).toHaveLength(1)
  })
})

it('stops reading a body of undeclared length at the limit', async () => {
  const mebibyte = new Uint8Array(2 ** 20)
  let sent = 0
  const body = new ReadableStream({ pull: (stream) => (++sent > 700 ? stream.close() : stream.enqueue(mebibyte)) })
  const fetch = wrapFetch(async () => new Response(body), instantSession())
  await expect(fetch(server.url + path)).rejects.toThrow(RangeError)
  expect(sent).toBeLessThan(505)
})
