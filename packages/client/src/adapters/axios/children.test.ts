import { inspect } from 'node:util'
import axios, { create } from 'axios'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { TOKEN, connected } from '../../../test/support/connected.ts'
import {
  POD,
  PODS,
  type RecordingServer,
  instantSession,
  startRecordingServer,
  throttled,
} from '../../../test/support/stubs/recording-server.ts'
import { attachFreshRead } from './axios.ts'

const CACHED = `${PODS}?resourceVersion=0`

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

function start() {
  const http = create({ baseURL: server.url, proxy: false })
  return { http, detach: attachFreshRead(http, instantSession()) }
}

const lastVersion = () => /resourceVersion=(\d+)/.exec(server.requests.at(-1)!.url)![1]

it.each([1, 2])("pins a parent's cached list after the write of a child %i levels below", async (levels) => {
  const { http } = start()
  await (levels === 1 ? http.create() : http.create().create()).post(PODS, POD)
  await http.get(CACHED)
  expect(lastVersion()).toBe('7')
})

it('leaves a child with freshRead: false alone', async () => {
  const { http } = start()
  await http.post(PODS, POD)
  await http.create({ freshRead: false }).get(CACHED)
  expect(lastVersion()).toBe('0')
})

it.each(['/api/v1/users', '/orders'])("does not retry a child's request for %s", async (path) => {
  server.replies.push(throttled)
  await expect(start().http.create().get(path)).rejects.toMatchObject({ status: 429 })
})

it("hides the token in the error of a child's other request", async () => {
  server.replies.push(throttled)
  const child = start().http.create({ headers: { authorization: TOKEN } })
  const error = await child.get('/version').catch((thrown) => thrown)
  expect(error.status).toBe(429)
  expect(inspect(error, { depth: null }) + JSON.stringify(error)).not.toContain(TOKEN)
})

it('lets a child with freshRead: false send through another session', async () => {
  const own = instantSession()
  await start()
    .http.create({ freshRead: false, adapter: 'fetch', env: { fetch: own.fetch } })
    .post(PODS, POD)
  await own.fetch(server.url + CACHED)
  expect(lastVersion()).toBe('7')
})

it("refuses a session for a child that would lose a client's cluster", async () => {
  const { kube } = await connected()
  const http = create()
  expect(() => attachFreshRead(kube as never, http as never)).toThrow('wrong order')
  attachFreshRead(http, kube)
  expect(() => attachFreshRead(http.create(), instantSession())).toThrow('kube.with({ session })')
  expect(attachFreshRead(http.create({ baseURL: server.url }), instantSession())).toBeTypeOf('function')
})

it('does not attach the children of the global axios', async () => {
  onTestFinished(attachFreshRead(axios, instantSession()))
  server.replies.push(throttled)
  await expect(axios.create({ proxy: false }).get(server.url + PODS)).rejects.toMatchObject({ status: 429 })
})

it('lets a child have a session of its own', async () => {
  const { http } = start()
  const child = http.create()
  attachFreshRead(child, instantSession())
  await http.post(PODS, POD)
  await child.get(CACHED)
  expect(lastVersion()).toBe('0')
  expect(() => attachFreshRead(child, instantSession())).toThrow('already attached')
})

it('detaches the children too, and leaves nothing behind', async () => {
  const http = create({ baseURL: server.url, proxy: false })
  const before = Reflect.get(http, 'create')
  const detach = attachFreshRead(http, instantSession())
  const child = http.create()
  await http.post(PODS, POD)
  detach()
  await child.get(CACHED)
  expect(lastVersion()).toBe('0')
  expect(Reflect.get(http, 'create')).toBe(before)
  for (const { handlers } of Object.values(http.interceptors)) expect(handlers!.filter(Boolean)).toEqual([])
})

it("gives a client's credentials to a child only for the client's server", async () => {
  const { kube, requests } = await connected()
  const http = create({ proxy: false })
  attachFreshRead(http, kube)
  await http.create().get(PODS)
  await http.create({ baseURL: server.url }).get(PODS)
  expect(requests).toMatchObject([{ headers: { authorization: `Bearer ${TOKEN}` } }])
  expect(server.requests[0]!.headers).not.toHaveProperty('authorization')
})
