import { getEventListeners } from 'node:events'
import { createServer } from 'node:http'
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import axios, { create } from 'axios'
import { expect, it, onTestFinished } from 'vitest'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'
import { transportOf } from '../../src/api/transport/transport.ts'
import { attachFreshRead } from '../../src/axios.ts'
import { FreshReadSession, KubeClient, wrapFetch } from '../../src/index.ts'

const MAPS = 'https://kube.invalid/api/v1/namespaces/shop/configmaps'
const CACHED_MAPS = `${MAPS}?resourceVersion=0`

setFlagsFromString('--expose-gc')
const gc = runInNewContext('gc') as () => void

async function collectGarbage(): Promise<void> {
  for (let round = 0; round < 5; round++) {
    await setImmediate()
    gc()
  }
}

/** A fetch whose lists are pinned for a limited time, and whose bodies end only when their signal aborts. */
async function pinnedFetch() {
  const fetch = wrapFetch(
    async (_url, init) => {
      if (init?.method === 'POST')
        return Response.json({ metadata: { name: 'a', resourceVersion: '7' } }, { status: 201 })
      const body = new ReadableStream({
        start: (stream) => init?.signal?.addEventListener('abort', () => stream.error(init.signal?.reason)),
      })
      return new Response(body, { headers: { 'content-type': 'application/json' } })
    },
    new FreshReadSession({ fallback: 'unpin' }),
  )
  await fetch(MAPS, { method: 'POST', body: '{}' })
  return fetch
}

it("aborts a pinned list's body after a garbage collection", async () => {
  const fetch = await pinnedFetch()
  const caller = new AbortController()
  const text = (await fetch(CACHED_MAPS, { signal: caller.signal })).text()
  await collectGarbage()
  caller.abort(new Error('cancelled'))
  await expect(text).rejects.toThrow('cancelled')
})

it("leaves the caller's signal once a pinned list is garbage", async () => {
  const fetch = await pinnedFetch()
  const { signal } = new AbortController()
  await fetch(CACHED_MAPS, { signal }).then(({ body }) => body?.cancel())
  await collectGarbage()
  expect(getEventListeners(signal, 'abort')).toEqual([])
})

it("with timeoutMs and a cancel token, a signal aborts axios's followed log after a garbage collection", async () => {
  const server = createServer((_request, response) => void response.write('\n'))
  const url = `http://127.0.0.1:${await listenOnLoopback(server)}/api/v1/namespaces/shop/pods/web/log?follow=true`
  onTestFinished(() => void server.close().closeAllConnections())
  const http = create({ proxy: false, responseType: 'stream' })
  attachFreshRead(http, new FreshReadSession({ timeoutMs: 600_000 }))
  const stop = new AbortController()
  const { data } = await http.get(url, { signal: stop.signal, cancelToken: axios.CancelToken.source().token })
  data.on('error', () => {})
  await collectGarbage()
  stop.abort()
  await expect.poll(() => data.destroyed).toBe(true)
})

it('a session does not keep a dropped client alive through a call that never ends', async () => {
  const session = new FreshReadSession()
  async function openAndDrop(): Promise<WeakRef<object>> {
    const kube = new KubeClient({
      baseURL: 'https://kube.invalid',
      fetch: () => new Promise(() => {}),
      session,
      timeoutMs: Infinity,
    })
    void kube.stream({ method: 'GET', path: '/api/v1/pods', query: { watch: true } })
    await setImmediate()
    return new WeakRef(transportOf(kube).lifetime)
  }
  const lifetime = await openAndDrop()
  await collectGarbage()
  expect(lifetime.deref()).toBeUndefined()
  await session.close()
})
