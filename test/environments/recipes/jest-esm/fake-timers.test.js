import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { kubeMatchers } from '@freshread/mock-server/matchers'
import { kubeHandlers, setupKubeServer } from '@freshread/mock-server/msw'
import { jest } from '@jest/globals'
import { setupServer } from 'msw/node'

expect.extend(kubeMatchers)
afterEach(() => jest.useRealTimers())

const hosts = {
  async setupKubeServer() {
    const server = await setupKubeServer()
    return { server, close: server.close }
  },
  kubeHandlers() {
    // MSW's setupServer needs the real nextTick and queueMicrotask.
    jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask'] })
    const server = createKubeServer()
    const network = setupServer(...kubeHandlers(server))
    network.listen()
    return { server, close: () => server.close().then(() => network.close()) }
  },
  serve,
  createKubeServer() {
    const server = createKubeServer()
    return { server, fetch: server.fetch, close: server.close }
  },
}

test.each(Object.keys(hosts))('%s works under fake timers', async (name) => {
  jest.useFakeTimers()
  const { server, close, url = 'https://cluster.invalid', fetch = globalThis.fetch } = await hosts[name]()
  const list = async (query) => (await fetch(`${url}/api/v1/namespaces/default/secrets?${query}`)).json()
  await server.ready()
  server.control.lag(60_000)
  await server.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' } })
  expect((await list('resourceVersion=0')).items).toHaveLength(0)
  expect(server).not.toHaveNoStaleReads()
  jest.advanceTimersByTime(60_000)
  expect((await list('')).items).toHaveLength(1)
  expect(server).toHaveReceivedRequest({ verb: 'list', resource: 'secrets' }, { times: 2 })
  await close()
})
