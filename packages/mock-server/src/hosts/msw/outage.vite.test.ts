import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import axios from 'axios'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { nodePost, outageAfterNextWrite, PATH, POST, REFUSED, rootCause, SECRET } from '../../../test/outage.ts'
import type { KubeServer } from '../../server/kube-server.ts'

// A request that escapes must reach a server of this test.
let url: string
beforeAll(async () => {
  const fallback = createServer((_, response) => response.writeHead(418).end()).listen(0, '127.0.0.1')
  await once(fallback, 'listening')
  url = `http://127.0.0.1:${(fallback.address() as AddressInfo).port}`
  return () => fallback.close().closeAllConnections()
})

const VERSIONS = {
  '3': () => Promise.all([vi.importActual('msw'), import('msw/node')]),
  '2': () => Promise.all([import('msw-v2'), import('msw-v2/node')]),
}

describe.each(['3', '2'] as const)("an outage in the user's own set-up of msw %s", (version) => {
  let server: KubeServer
  beforeAll(async () => {
    const [msw, { setupServer }] = await VERSIONS[version]()
    vi.resetModules()
    vi.doMock('msw', () => msw as object)
    const { kubeHandlers } = await import('./handlers.ts')
    server = (await import('../../server/kube-server.ts')).createKubeServer()
    const network = setupServer(...(kubeHandlers(server) as never[]))
    network.listen()
    return async () => {
      await server.close()
      network.close()
    }
  }, 60_000)
  // Recent versions log every error that a handler throws.
  beforeEach(() => {
    for (const text of ['ECONNRE', 'fetch failed', 'during the handler lookup']) allowWarning(text)
  })
  afterEach(() => server.reset())

  it('refuses new requests', async () => {
    const end = server.control.outage()
    const message = 'fetch failed'
    await expect(fetch(url + PATH, POST)).rejects.toMatchObject({ name: 'TypeError', message, cause: REFUSED })
    await expect(nodePost(url)).rejects.toMatchObject({ name: 'Error', ...REFUSED })
    await expect(axios.post(url + PATH, SECRET, { proxy: false })).rejects.toMatchObject({ cause: REFUSED })
    await end()
    expect((await fetch(url + PATH, POST)).status).toBe(201)
  })

  it.each([
    ['fetch', () => fetch(url + PATH, POST)],
    ['node:http', () => nodePost(url)],
  ])('fails an already stored write from %s with ECONNRESET', async (_, create) => {
    outageAfterNextWrite(server)
    expect(await rootCause(create())).toMatchObject({ code: 'ECONNRESET' })
  })

  it('breaks a watch', async () => {
    const watch = await fetch(`${url}${PATH}?watch=true`)
    server.control.outage()
    await expect(watch.text()).rejects.toThrow('terminated')
  })

  it('breaks open and new WebSockets', async () => {
    const open = () => new WebSocket(`${url.replace('http', 'ws')}/api/v1/namespaces?watch=true`)
    const socket = open()
    const [{ data }] = await once(socket, 'message')
    expect(JSON.parse(data)).toMatchObject({ type: 'ADDED', object: { kind: 'Namespace' } })
    server.control.outage()
    expect(await once(socket, 'close')).toMatchObject([{ code: 1006 }])
    expect(await once(open(), 'close')).toMatchObject([{ code: 1006 }])
  })
})
