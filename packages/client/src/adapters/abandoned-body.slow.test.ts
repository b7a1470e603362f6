import { getEventListeners } from 'node:events'
import { type ServerResponse, createServer } from 'node:http'
import { setImmediate } from 'node:timers/promises'
import { HttpMethod, RequestContext } from '@kubernetes/client-node'
import axios from 'axios'
import * as undici from 'undici'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { KubeClient } from '../api/kube-client.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { attachFreshRead } from './axios/axios.ts'
import { freshReadHttpLibrary } from './client-node/http-library.ts'
import { freshReadInterceptor } from './undici/undici.ts'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'

/** A server that starts a body and leaves it open. */
async function startServer(): Promise<{ origin: string; responses: ServerResponse[] }> {
  const responses: ServerResponse[] = []
  const server = createServer((_, response) => {
    responses.push(response)
    response.writeHead(200, { 'content-type': 'application/json' }).write('{')
  })
  const port = await listenOnLoopback(server)
  onTestFinished(() => void server.close().closeAllConnections())
  return { origin: `http://127.0.0.1:${port}`, responses }
}

async function collectGarbage(): Promise<void> {
  globalThis.gc!()
  await setImmediate()
}

// With the default `fallback`, a session downloads a list before it returns the response.
const session = new FreshReadSession({ fallback: 'unpin' })
const clientNodeBody = async (url: string) =>
  (await freshReadHttpLibrary(session).send(new RequestContext(url, HttpMethod.GET)).toPromise()).body

const clients: Record<string, (url: string) => Promise<unknown>> = {
  'plain fetch': (url) => fetch(url),
  'session.fetch': (url) => session.fetch(url),
  'a clone': async (url) => (await session.fetch(url)).clone(),
  "axios's fetch adapter"(url) {
    const instance = axios.create({ adapter: 'fetch', responseType: 'stream' })
    attachFreshRead(instance, session)
    return instance.get(url)
  },
  undici: (url) => undici.fetch(url, { dispatcher: new undici.Agent().compose(freshReadInterceptor(session)) }),
  'client-node': clientNodeBody,
  "client-node's stream": async (url) => (await clientNodeBody(url)).stream(),
  KubeClient(url) {
    const { origin, pathname, searchParams } = new URL(url)
    const request = { method: 'GET', path: pathname, query: Object.fromEntries(searchParams) }
    return new KubeClient({ baseURL: origin, session }).stream(request)
  },
}

describe.each([
  ['list', '/api/v1/pods'],
  ['watch', '/api/v1/pods?watch=true'],
])('the unread body of a %s', (_, path) => {
  it.each(Object.keys(clients))('releases its connection after garbage collection with %s', async (name) => {
    const { origin, responses } = await startServer()
    await clients[name]!(origin + path).then(() => {})
    await vi.waitFor(
      async () => {
        await collectGarbage()
        expect(responses.map(({ closed }) => closed)).toEqual([true])
      },
      { timeout: 4000 },
    )
  })
})

describe('a pinned list with a time limit', () => {
  async function startList(signal: AbortSignal): Promise<{ text: Promise<string>; response: ServerResponse }> {
    const { origin, responses } = await startServer()
    const limited = new FreshReadSession({ fallback: 'unpin' })
    const url = `${origin}/api/v1/pods?resourceVersion=0`
    const first = await limited.fetch(url)
    responses[0]!.end('"metadata":{"resourceVersion":"5"},"items":[]}')
    await first.text()
    return { text: (await limited.fetch(url, { signal })).text(), response: responses[1]! }
  }

  it('can still be aborted after garbage collection', async () => {
    const caller = new AbortController()
    const { text, response } = await startList(caller.signal)
    await collectGarbage()
    await collectGarbage()
    caller.abort()
    response.end('}')
    await expect(text).rejects.toMatchObject({ name: 'AbortError' })
  })

  it("leaves the caller's signal once its body has been read", async () => {
    const { signal } = new AbortController()
    const { text, response } = await startList(signal)
    response.end('}')
    await text
    await vi.waitFor(
      async () => {
        await collectGarbage()
        expect(getEventListeners(signal, 'abort')).toEqual([])
      },
      { timeout: 4000 },
    )
  })
})

it('keeps a body whose reader is still in use', async () => {
  const { origin, responses } = await startServer()
  const reader = await session.fetch(`${origin}/api/v1/pods`).then(({ body }) => body!.getReader())
  await collectGarbage()
  await reader.read()
  await collectGarbage()
  responses[0]!.end('}')
  expect(new TextDecoder().decode((await reader.read()).value)).toBe('}')
})
