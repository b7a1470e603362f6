import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { expect, it } from 'vitest'
import { FreshReadSession, KubeCache, KubeClient } from '../index.ts'

const CLOSED = { code: 'ERR_CLIENT_CLOSED' }

async function leaveScope(disposable: AsyncDisposable) {
  await using _ = disposable
}

it('await using closes a session, a client and a cache', async () => {
  await using server = createKubeServer()
  const connect = () =>
    new KubeClient({ baseURL: 'https://kube.test', fetch: server.fetch, session: new FreshReadSession() })
  const [first, second, third] = [connect(), connect(), connect()]
  const cache = new KubeCache()
  const view = cache.of(third.resource('v1', 'namespaces'))
  await view.list()
  for (const each of [first, second.session, cache]) await leaveScope(each)
  await expect(first.version()).rejects.toMatchObject(CLOSED)
  await expect(second.resource('v1', 'namespaces').get('default')).rejects.toMatchObject(CLOSED)
  await expect(view.list()).rejects.toThrow('closed')
})

it('await using closes a mock server, and frees its port', async () => {
  const served = await serve({ port: 0 })
  await leaveScope(served)
  await expect(fetch(served.url)).rejects.toThrow('fetch failed')
  const server = createKubeServer()
  const watch = await server.fetch('/api/v1/pods?watch=true')
  await leaveScope(server)
  expect(await watch.text()).toBe('')
})
