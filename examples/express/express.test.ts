import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { serve, type ServedKubeServer } from '@freshread/mock-server/http'
import { afterAll, beforeAll, expect, it } from 'vitest'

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

beforeAll(async () => {
  cluster = await serve({ port: 0 })
}, 60_000)
afterAll(async () => {
  for (const child of processes) child.kill()
  await cluster.close()
})

it('shows an order that one process has taken on the page that another renders', { timeout: 60_000 }, async () => {
  const [one, other] = await Promise.all([start(), start()])
  cluster.server.control.freeze()
  const headers = { 'content-type': 'application/json' }
  const body = JSON.stringify({ name: 'first', item: 'a book' })
  const taken = await fetch(one, { method: 'POST', headers, body })
  expect(taken.status).toBe(201)
  expect((await fetch(`${other}/first`)).status).toBe(404)
  // A browser sends the cookie by itself.
  const [cookie = ''] = taken.headers.getSetCookie()[0]!.split(';')
  const page = fetch(`${other}/first`, { headers: { cookie } })
  const isWaiting = () => cluster.server.control.caches().some(({ waiting }) => waiting > 0)
  await expect.poll(isWaiting, { timeout: 30_000 }).toBe(true)
  cluster.server.control.thaw()
  expect(await (await page).json()).toEqual({ item: 'a book' })
})
