import { once } from 'node:events'
import { bypass, delay, http, HttpResponse, ws } from 'msw'
import { setupServer } from 'msw/node'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket as WsWebSocket } from 'ws'
import { allowWarning, expectWarning } from '../../../../../test/setup/warnings.ts'
import { startStandIn } from '../../../test/stand-in.ts'
import { createKubeServer } from '../../server/kube-server.ts'
import { blockRealClusters, setupKubeServer, type SetupKubeServerOptions as Options } from '../msw.ts'

let real: Awaited<ReturnType<typeof startStandIn>>
beforeEach(async () => void (real = await startStandIn()))
afterEach(() => real.close())

async function start(options: Options = {}) {
  const server = await setupKubeServer({ baseUrl: `${real.url}/mock`, ...options })
  onTestFinished(() => server.close())
  return server
}

const outcome = (input: string | Request, method = 'GET') =>
  fetch(input, { method }).then(
    (response) => response.text(),
    (error) => String(error.cause),
  )

describe('blockRealClusters()', () => {
  beforeEach(() => blockRealClusters())

  describe.each<Options>([
    { onUnhandledRequest: 'bypass' },
    { onUnhandledFrame: 'warn' },
    { onUnhandledRequest: 'error' },
    { onUnhandledRequest: () => undefined },
  ])('under the policy %o', (policy) => {
    it.each([
      ['no handler matches', []],
      ['a handler only delays', [http.all('*', () => delay(5))]],
    ])('blocks a request that %s', async (_, handlers) => {
      allowWarning('no handler matches')
      await start({ ...policy, handlers })
      expect(await outcome(real.maps, 'DELETE')).toContain('Blocked DELETE')
      expect(real.received).toEqual([])
    })

    it("lets msw's bypass() through", async () => {
      await start(policy)
      expect(await outcome(bypass(real.maps))).toBe('stand-in')
    })
  })
})

describe('an unhandled request', () => {
  it.each<[string, Options]>([
    ['onUnhandledFrame', { onUnhandledFrame: 'error' }],
    ['both names', { onUnhandledFrame: 'error', onUnhandledRequest: 'error' }],
    [
      'an optional second parameter',
      { onUnhandledRequest: (_: Request, allow?: boolean) => (allow ? 'bypass' : 'error') },
    ],
    ['defaults.error()', { onUnhandledFrame: ({ defaults }) => defaults.error() }],
  ])('fails with %s', async (_, options) => {
    await start(options)
    expect(await outcome(real.url)).toContain('Blocked GET')
  })

  it.each<[string, Options]>([
    ['onUnhandledFrame', { onUnhandledFrame: 'warn' }],
    ['defaults.warn()', { onUnhandledFrame: ({ defaults }) => defaults.warn() }],
  ])('is logged and sent with %s', async (_, options) => {
    expectWarning(`GET ${real.maps}/a.json: no handler matches it`)
    await start(options)
    expect(await outcome(`${real.maps}/a.json`)).toBe('stand-in')
  })

  it("is passed to onUnhandledRequest without overriding the default of the callback's second parameter", async () => {
    await start({ onUnhandledRequest: (_: Request, isStrict: boolean = false) => (isStrict ? 'error' : 'bypass') })
    expect(await outcome(real.url)).toBe('stand-in')
  })

  it("causes a warning that suggests onUnhandledFrame if the callback uses msw 2's print argument", async () => {
    expectWarning('use onUnhandledFrame')
    await start({ onUnhandledRequest: (_: Request, print?: { error(): void }) => print!.error() })
    expect(await outcome(real.url)).not.toBe('stand-in')
  })

  it('is not logged if it is for a static asset, such as an SVG file', async () => {
    await start({ onUnhandledFrame: 'warn' })
    expect(await outcome(`${real.url}/logo.svg`)).toBe('stand-in')
  })

  it('fails with frame.errorWith(), without an unhandled rejection', async () => {
    await start({ onUnhandledFrame: ({ frame }) => frame.errorWith(Response.error()) })
    await expect(fetch(real.url)).rejects.toThrow('fetch failed')
  })

  it('cannot be configured with both onUnhandledRequest and onUnhandledFrame', async () => {
    await expect(start({ onUnhandledRequest: 'error', onUnhandledFrame: 'warn' })).rejects.toThrow('set only one')
  })
})

describe('resetHandlers', () => {
  const named = (name: string) => http.get(`*/${name}`, () => HttpResponse.text(name))

  it("replaces the user's handlers permanently, and keeps the mock server", async () => {
    const server = await start({ handlers: [named('first')] })
    server.resetHandlers(named('next'))
    server.resetHandlers()
    expect(await outcome(`${real.url}/next`)).toBe('next')
    expect(await outcome(`${real.url}/first`)).toBe('stand-in')
    expect(await outcome(`${real.url}/mock/healthz`)).toBe('ok')
  })
})

describe.each(['the global WebSocket', 'ws', 'the WebSocket of a setupServer()'])(
  'ws.link() in handlers, with %s',
  (kind) => {
    const link = ws.link('ws://127.0.0.1*')

    function open(path: string): WebSocket {
      const url = real.url.replace('http', 'ws') + path
      const socket =
        kind === 'ws'
          ? (new WsWebSocket(url, { origin: real.url }) as never)
          : new WebSocket(url, { headers: { origin: real.url } } as never)
      onTestFinished(() => socket.close())
      return socket
    }
    const next = (socket: WebSocket, type: string) =>
      new Promise<MessageEvent>((resolve) => socket.addEventListener(type, resolve as never))

    beforeEach(() => {
      if (!kind.includes('setupServer')) return undefined
      const own = setupServer()
      own.listen({ onUnhandledFrame: 'error' })
      return () => own.close()
    })

    it.each(['/chat', '/mock/api/v1/namespaces/default/pods/a/exec'])('serves %s', async (path) => {
      const onClose = vi.fn()
      const echo = link.addEventListener('connection', ({ client }) => {
        client.addEventListener('message', ({ data }) => client.send(data))
        client.addEventListener('close', ({ code }) => onClose(code))
      })
      await start({ handlers: [echo] })
      const socket = open(path)
      await once(socket, 'open')
      socket.send('ping')
      expect((await next(socket, 'message')).data).toBe('ping')
      socket.close(4001)
      await expect.poll(() => onClose).toHaveBeenCalledExactlyOnceWith(4001)
    })

    it("closes with the handler's code", async () => {
      const server = await start()
      server.use(link.addEventListener('connection', ({ client }) => client.close(4000)))
      expect(await next(open('/chat'), 'close')).toHaveProperty('code', 4000)
    })

    it("logs the handler's error", async () => {
      expectWarning('/chat failed: a handler cannot call server.connect()')
      await start({ handlers: [link.addEventListener('connection', ({ server }) => server.connect())] })
      expect(await next(open('/chat'), 'error')).toHaveProperty('type', 'error')
    })

    it('leaves a watch to the mock server if the handler only listens', async () => {
      await start({ handlers: [link.addEventListener('connection', () => undefined)] })
      expect((await next(open('/mock/api/v1/namespaces?watch=true'), 'message')).data).toContain('ADDED')
    })
  },
)

it.each(['server.fetch', 'setupKubeServer'])(
  'with %s, the first chunk of a watch response contains an event',
  async (host) => {
    const server = createKubeServer()
    onTestFinished(() => server.close())
    await start({ server, baseUrl: real.url })
    const { body } = await (host === 'server.fetch' ? server.fetch : fetch)(`${real.maps}?watch=true`)
    await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } })
    expect(new TextDecoder().decode((await body!.getReader().read()).value)).toContain('ADDED')
  },
)

it('the option types let a wrapper read `handlers` and call onUnhandledRequest', async () => {
  const given: Options = { handlers: [], onUnhandledRequest: () => 'error' }
  const handlers = given.handlers ?? []
  const policy = given.onUnhandledRequest
  const server = await setupKubeServer({
    handlers,
    onUnhandledRequest: (request) => (typeof policy === 'function' ? policy(request) : undefined),
  })
  onTestFinished(() => server.close())
  await expect(fetch('http://127.0.0.1:2/other')).rejects.toMatchObject({
    cause: { message: expect.stringContaining('Blocked') },
  })
})
