// The README's scenario. The other tests of MSW are in hosts/, which belongs to the slow tier.
import { FreshReadSession, attachFreshRead } from '@freshread/client/axios'
import axios, { type AxiosInstance } from 'axios'
import { setupServer } from 'msw/node'
import { beforeEach, expect, it } from 'vitest'
import { kubeHandlers } from './hosts/msw.ts'
import { FakeClock, type KubeServer, createKubeServer } from './index.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const THEME = { metadata: { name: 'theme' } }
const baseURL = 'https://cluster.test'
const plain = axios.create({ baseURL, proxy: false })

let server: KubeServer

beforeEach(() => {
  const featureGates = { ConsistentListFromCacheSkipTimeoutFallback: true }
  server = createKubeServer({ featureGates, tuning: { blockTimeout: 20 } })
  const network = setupServer(...kubeHandlers(server))
  network.listen()
  server.control.freeze()
  return async () => {
    network.close()
    await server.close()
  }
})

/** Returns axios with a session. The server's cache catches up when that session waits to retry. */
function withSession(): { http: AxiosInstance; statuses: number[]; delays: number[] } {
  const clock = new FakeClock()
  const session = new FreshReadSession({ clock, random: () => 0 })
  const http = plain.create()
  attachFreshRead(http, session)
  const statuses: number[] = []
  const delays: number[] = []
  session.on('response', ({ status }) => statuses.push(status))
  session.on('wait', ({ delayMs }) => {
    delays.push(delayMs)
    server.control.thaw()
    void clock.step(delayMs)
  })
  return { http, statuses, delays }
}

it('without a session, a cached list misses the write', async () => {
  await plain.post(PATH, THEME)
  expect((await plain.get(`${PATH}?resourceVersion=0`)).data.items).toEqual([])
})

it("a cached list includes the session's write, after a 504 and its Retry-After", async () => {
  const { http, statuses, delays } = withSession()
  await http.post(PATH, THEME)
  expect((await http.get(`${PATH}?resourceVersion=0`)).data.items).toMatchObject([THEME])
  expect(statuses).toEqual([201, 504, 200])
  expect(delays).toEqual([1000])
})

it("a consistent list includes another client's write, after a 429 and its Retry-After", async () => {
  const { http, statuses, delays } = withSession()
  await plain.post(PATH, THEME)
  expect((await http.get(PATH)).data.items).toMatchObject([THEME])
  expect(statuses).toEqual([429, 200])
  expect(delays).toEqual([1000])
})
