// Each test shows a failure with plain axios, and then its cure. The session is the production one, so it runs in real time.
import axios, { type AxiosInstance } from 'axios'
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { createHttp } from '../src/http.ts'
import { addSetting, listSettings } from '../src/settings.ts'
import { backendURL } from './backend.ts'
import { balancerURL, fastReplica, slowReplica } from './replicas.ts'
import { baseURL, server } from './server.ts'

const plainHttp = axios.create({ baseURL })

/** Closes the session with its test. Otherwise a failed test's retry could reach the next test. */
const startHttp: typeof createHttp = (url, options) => {
  const created = createHttp(url, options)
  onTestFinished(() => created.session.close())
  return created
}

vi.setConfig({ testTimeout: 60_000 })
beforeEach(() => server.reset())
afterAll(() => Promise.all([server, fastReplica, slowReplica].map((each) => each.close())))

test('a throttled burst loses no create', async () => {
  async function countStored(http: AxiosInstance, prefix: string): Promise<number> {
    await Promise.allSettled(Array.from({ length: 20 }, (_, i) => addSetting(http, `${prefix}-${i}`)))
    return (await listSettings(http)).filter((name) => name.startsWith(prefix)).length
  }
  server.control.throttle({ concurrency: 4, serviceMs: 500, retryAfterSeconds: 'adaptive', match: { verb: 'create' } })

  expect(await countStored(plainHttp, 'plain')).toBeLessThan(10)

  // Retries alone would store them all too, but the server would first refuse most of them.
  const { http, session } = startHttp(baseURL, { maxConcurrentWrites: 50 })
  expect(await countStored(http, 'fresh')).toBe(20)
  expect(session.stats().throttled).toBeLessThan(12)
})

test('a consistent list succeeds under a steady lag', async () => {
  server.control.lag(2500)
  await addSetting(plainHttp, 'theme')
  // Without another writer, the cache would catch up, and any retry would succeed.
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { generateName: 'other-' } }
  const writer = setInterval(() => void server.load(secret), 50)
  onTestFinished(() => clearInterval(writer))

  await expect(listSettings(plainHttp)).rejects.toMatchObject({ response: { status: 429 } })
  await new Promise((resolve) => setTimeout(resolve, 1000)) // as Retry-After asks
  await expect(listSettings(plainHttp)).rejects.toMatchObject({ response: { status: 429 } })

  expect(await listSettings(startHttp(baseURL).http)).toEqual(['theme'])
})

test('a list includes the write, whichever replica receives it', async () => {
  async function listTwice(http: AxiosInstance): Promise<string[][]> {
    return [await listSettings(http, { cached: true }), await listSettings(http, { cached: true })]
  }
  await Promise.all([fastReplica.ready(), slowReplica.ready()])
  slowReplica.control.lag(60_000)

  const plain = axios.create({ baseURL: balancerURL })
  await addSetting(plain, 'theme')
  expect(await listTwice(plain)).toEqual([[], ['theme']])

  const { http } = startHttp(balancerURL)
  await addSetting(http, 'zoom')
  expect(await listTwice(http)).toEqual([
    ['theme', 'zoom'],
    ['theme', 'zoom'],
  ])
})

test("the page lists the backend's write once it has the token", async () => {
  const page = startHttp(baseURL)
  server.control.freeze()
  const { headers } = await axios.post(`${backendURL}/settings/theme`)

  expect(await listSettings(plainHttp, { cached: true })).toEqual([])
  // FreshRead on both sides is not enough, because the page's session has not seen the write.
  expect(await listSettings(page.http, { cached: true })).toEqual([])

  page.session.fromToken(headers['freshread-token'])
  page.session.once('response', () => server.control.thaw()) // the first attempt still meets the stale cache
  expect(await listSettings(page.http, { cached: true })).toEqual(['theme'])
})

test('a read outlasts a restart', async () => {
  hideRefusedConnections()
  await addSetting(plainHttp, 'theme')
  const endOutage = server.control.outage() // restart() would only reload the caches

  await expect(listSettings(plainHttp)).rejects.toThrow(/ECONNREFUSED|Network Error/)

  const { http, session } = startHttp(baseURL)
  session.once('wait', () => void endOutage())
  expect(await listSettings(http)).toEqual(['theme'])
})

/** In Node, a handler must throw to refuse a connection, and MSW logs that as an unhandled exception. */
function hideRefusedConnections(): void {
  const logError = console.error
  const spy = vi.spyOn(console, 'error').mockImplementation((...args) => {
    if (!/ECONNREFUSED|unhandled exception during the handler lookup/.test(String(args[0]))) logError(...args)
  })
  onTestFinished(() => spy.mockRestore())
}
