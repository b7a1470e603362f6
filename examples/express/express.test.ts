import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { serve, type ServedKubeServer } from '@freshread/mock-server/http'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { orderPage } from './order-page.ts'

let cluster: ServedKubeServer
const processes: ChildProcess[] = []
let log: string

async function start(apiServer = cluster.url): Promise<string> {
  const program = fileURLToPath(new URL('service.ts', import.meta.url))
  const child = spawn(process.execPath, ['--conditions=@freshread/source', program], {
    env: { ...process.env, FRESHREAD_URL: apiServer },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  child.stderr.on('data', (text) => (log += text))
  processes.push(child)
  const [port] = (await once(child.stdout, 'data')) as [Buffer]
  return `http://127.0.0.1:${port.toString().trim()}/orders`
}

beforeEach(async () => {
  log = ''
  cluster = await serve({ port: 0 })
}, 60_000)
afterEach(async () => {
  for (const child of processes.splice(0)) child.kill()
  await cluster.close()
})

/** Returns the headers of the next request. A browser sends the cookie by itself. */
async function orderBook(url: string): Promise<{ cookie: string }> {
  const body = JSON.stringify({ name: 'first', item: 'a book' })
  const response = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  expect(response.status).toBe(201)
  const [cookie = ''] = response.headers.getSetCookie()[0]!.split(';')
  return { cookie }
}

async function thawOnceReadWaits(): Promise<void> {
  const isWaiting = () => cluster.server.control.caches().some(({ waiting }) => waiting > 0)
  await expect.poll(isWaiting, { timeout: 30_000 }).toBe(true)
  cluster.server.control.thaw()
}

it('shows an order that one process has taken on the page that another renders', { timeout: 60_000 }, async () => {
  const [one, other] = await Promise.all([start(), start()])
  cluster.server.control.freeze()
  const headers = await orderBook(one)
  expect((await fetch(`${other}/first`)).status).toBe(404)
  const page = fetch(`${other}/first`, { headers })
  await thawOnceReadWaits()
  expect(await (await page).json()).toEqual({ item: 'a book' })
})

it('shows the order in the list of a second service', { timeout: 60_000 }, async () => {
  const orders = await start()
  const list = async (headers = {}) => (await orderPage(cluster.url)(new Request('http://pages/', { headers }))).text()
  cluster.server.control.freeze()
  const headers = await orderBook(orders)
  expect(await list()).toBe('')
  const page = list(headers)
  await thawOnceReadWaits()
  expect(await page).toBe('first: a book')
})

const post = (url: string, body: string, type = 'application/json', signal: AbortSignal | null = null) =>
  fetch(url, { method: 'POST', headers: { 'content-type': type }, body, signal })
const storedNames = async () => (await cluster.server.dump('configmaps')).map(({ metadata }) => metadata.name)

it('does not serve the other ConfigMaps of the namespace', async () => {
  await cluster.server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'db' }, data: { host: 'a' } })
  expect((await fetch(`${await start()}/db`)).status).toBe(404)
})

it.each([401, 403, 500])("logs the API server's %i, and does not report a missing order", async (status) => {
  const orders = await start()
  await orderBook(orders)
  cluster.server.control.fail({ status, match: { verb: 'get' } })
  const response = await fetch(`${orders}/first`)
  expect(response.status).toBe(500)
  expect(await response.text()).toBe('Internal Server Error')
  await expect.poll(() => log).toContain('injected fault')
})

it('stores one order after a double click, and reveals no stack trace', async () => {
  const orders = await start()
  await orderBook(orders)
  const repeated = await post(orders, '{"name":"first","item":"a book"}')
  expect(repeated.status).toBe(409)
  expect(await repeated.text()).toBe('Conflict')
})

it('accepts a name with a dot', async () => {
  const orders = await start()
  expect((await post(orders, '{"name":"order.1001","item":"b"}')).status).toBe(201)
})

it('refuses bad input, and stores nothing', async () => {
  const orders = await start()
  const before = await storedNames()
  for (const body of ['{"name":"a"}', '{"name":"","item":"b"}', '{"name":"../a","item":"b"}', '{', '']) {
    expect.soft((await post(orders, body)).status, body).toBe(400)
  }
  expect.soft((await post(orders, '{"name":"a","item":"b"}', 'text/plain')).status).toBe(400)
  expect.soft((await fetch(`${orders}/..%2Fsecrets%2Fdb`)).status).toBe(404)
  expect(await storedNames()).toEqual(before)
  expect(log).toBe('')
})

it('stops placing an order whose caller has left', async () => {
  const silent = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => silent.close().closeAllConnections())
  await once(silent, 'listening')
  const orders = await start(`http://127.0.0.1:${(silent.address() as AddressInfo).port}`)
  const caller = new AbortController()
  post(orders, '{"name":"first","item":"a book"}', undefined, caller.signal).catch(() => {})
  const [, response] = await once(silent, 'request')
  caller.abort()
  await expect.poll(() => response.closed, { timeout: 20_000 }).toBe(true)
})

it('stops listing the orders for a caller who has left', async () => {
  const caller = new AbortController()
  cluster.server.control.failNext(() => void caller.abort(new Error('The caller has left')), { verb: 'list' })
  const page = orderPage(cluster.url)(new Request('http://pages/', { signal: caller.signal }))
  await expect(page).rejects.toThrow('The caller has left')
})
