import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { serve, type ServedKubeServer } from '@freshread/mock-server/http'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { orderPage } from './order-page.ts'

let cluster: ServedKubeServer
const processes: ChildProcess[] = []

async function start(): Promise<string> {
  const program = fileURLToPath(new URL('service.ts', import.meta.url))
  const child = spawn(process.execPath, ['--conditions=@freshread/source', program], {
    env: { ...process.env, FRESHREAD_URL: cluster.url },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  processes.push(child)
  const [port] = (await once(child.stdout, 'data')) as [Buffer]
  return `http://127.0.0.1:${port.toString().trim()}/orders`
}

beforeEach(async () => {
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
