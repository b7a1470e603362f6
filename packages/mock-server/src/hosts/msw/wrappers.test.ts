// A project's own helpers and handlers around the mock server.
import { http, HttpResponse, type RequestHandler } from 'msw'
import { expect, expectTypeOf, it, onTestFinished } from 'vitest'
import { setupKubeServer, type InterceptedKubeServer, type SetupKubeServerOptions } from '../msw.ts'

const baseUrl = 'https://cluster.test'
const own = http.get(`${baseUrl}/own`, () => HttpResponse.text('own'))

async function start(options: SetupKubeServerOptions = {}) {
  const server = await setupKubeServer({ baseUrl, ...options })
  onTestFinished(() => server.close())
  return server
}

it("resetHandlers ignores a promise's result", async () => {
  const server = await start({ handlers: [own] })
  await Promise.all([server.ready(), server.reset()]).then(server.resetHandlers)
  expect(await fetch(`${baseUrl}/own`)).toHaveProperty('status', 200)
})

it('resetHandlers installs an array of handlers', async () => {
  const server = await start()
  server.resetHandlers([own])
  expect(await fetch(`${baseUrl}/own`)).toHaveProperty('status', 200)
})

it('a wrapper can read the arguments of use() as request handlers', () => {
  expectTypeOf((...given: Parameters<InterceptedKubeServer['use']>): RequestHandler[] => given).toBeFunction()
})

it('a watch without events returns 200 through an msw handler that calls server.fetch', async () => {
  const server = await start()
  server.use(http.all(`${baseUrl}/*`, ({ request }) => server.fetch(request)))
  expect(await fetch(`${baseUrl}/api/v1/pods?watch=true`)).toHaveProperty('status', 200)
})
