// A project's own helpers and handlers around the mock server.
import { http, HttpResponse, type RequestHandler, type WebSocketHandler } from 'msw'
import { expect, expectTypeOf, it, onTestFinished } from 'vitest'
import { setupKubeServer, type InterceptedKubeServer, type SetupKubeServerOptions } from '../msw.ts'

const baseUrl = 'https://cluster.test'
const own = http.get(`${baseUrl}/own`, () => HttpResponse.text('own'))

async function start(options: SetupKubeServerOptions = {}) {
  const server = await setupKubeServer({ baseUrl, ...options })
  onTestFinished(() => server.close())
  return server
}

it.each(['use', 'resetHandlers'] as const)(
  '%s refuses a value that is not a handler, and keeps the handlers',
  async (method) => {
    const server = await start({ handlers: [own] })
    expect(() => server[method]({ once: true } as never)).toThrow(`${method}: handlers[0] must be an MSW handler`)
    expect(() => server[method]({} as never)).toThrow('wrap it in an arrow function')
    expect(() => server[method]([own] as never)).toThrow('got an array; spread it')
    expect(await fetch(`${baseUrl}/own`)).toHaveProperty('status', 200)
  },
)

it('use() accepts only HTTP and WebSocket handlers', () => {
  type Handler = Parameters<InterceptedKubeServer['use']>[0]
  expectTypeOf<RequestHandler | WebSocketHandler>().toExtend<Handler>()
  expectTypeOf<string>().not.toExtend<Handler>()
})

it('a watch without events returns 200 through an msw handler that calls server.fetch', async () => {
  const server = await start()
  server.use(http.all(`${baseUrl}/*`, ({ request }) => server.fetch(request)))
  expect(await fetch(`${baseUrl}/api/v1/pods?watch=true`)).toHaveProperty('status', 200)
})
