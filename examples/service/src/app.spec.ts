import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { KubeCache, type KubeClient } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { type ServedKubeServer, serve } from '@freshread/mock-server/http'
import { CLIENT_OPTIONS, createApp } from './app'

let directory: string
let cluster: ServedKubeServer
let kube: KubeClient
let cache: KubeCache
let service: Server

beforeEach(async () => {
  cluster = await serve({ port: 0 })
  directory = mkdtempSync(join(tmpdir(), 'settings-'))
  const kubeconfig = join(directory, 'kubeconfig')
  writeFileSync(kubeconfig, cluster.kubeconfig)
  cache = new KubeCache()
  kube = connect({ ...CLIENT_OPTIONS, kubeconfig })
  service = (await createApp(kube, cache)).listen(0, '127.0.0.1')
  await once(service, 'listening')
})

afterEach(async () => {
  await kube.session.close() // first, so that no retry outlives the test
  service.close()
  await cache.close()
  await kube.close()
  await cluster.close()
  rmSync(directory, { recursive: true })
})

const urlOf = (path: string) => `http://127.0.0.1:${(service.address() as AddressInfo).port}${path}`
const get = async (path: string) => (await fetch(urlOf(path))).json()
const post = (path: string, data: object) =>
  fetch(urlOf(path), { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(data) })

test('reads its own write while the watch lags', async () => {
  expect(await get('/settings')).toEqual([])
  cluster.server.control.lag(200)

  await post('/settings/theme', { color: 'blue' })

  expect(await get('/settings/theme')).toEqual({ color: 'blue' })
  expect(await get('/settings')).toEqual(['theme'])
})

test('serves reads from the cache', async () => {
  await post('/settings/theme', { color: 'blue' })
  await get('/settings')

  cluster.server.control.failNext({ status: 403 })

  expect(await get('/settings/theme')).toEqual({ color: 'blue' })
  expect((await fetch(urlOf('/settings/missing'))).status).toBe(404)
})

test('reports a name that is taken', async () => {
  await post('/settings/theme', {})

  const response = await post('/settings/theme', {})

  const body = { reason: 'AlreadyExists', message: expect.stringContaining('already exists') }
  expect([response.status, await response.json()]).toEqual([409, body])
})

test('reveals no stack trace and no server address', async () => {
  const log = jest.spyOn(console, 'error').mockImplementation(() => {})
  const responses = [await fetch(urlOf('/settings/a%2Fb')), await fetch(urlOf('/settings/%zz'))]
  responses.push(await post('/settings/theme', { size: 12 }))
  cluster.server.control.failNext({ status: 403 })
  responses.push(await post('/settings/theme', {}))

  expect(responses.map(({ status }) => status)).toEqual([400, 400, 400, 500])
  for (const response of responses) expect(await response.text()).not.toMatch(/node_modules|127\.0\.0\.1/)
  expect(log).toHaveBeenCalledTimes(1)
  log.mockRestore()
})
