// 2.0 is the oldest version that kubeHandlers accepts. 2.7 has WebSockets, but opens them without waiting for a handler.
import { once } from 'node:events'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import { createKubeServer } from '../../server/kube-server.ts'

const VERSIONS = {
  '2.0': () => Promise.all([import('msw-v2.0'), import('msw-v2.0/node')]),
  '2.7': () => Promise.all([import('msw-v2.7'), import('msw-v2.7/node')]),
}

describe.each(['2.0', '2.7'] as const)('with msw %s', (version) => {
  beforeAll(async () => {
    const [msw, { setupServer }] = await VERSIONS[version]()
    vi.resetModules()
    // A mocked module throws for a missing export.
    vi.doMock('msw', () => ({ WebSocketHandler: undefined, ...(msw as object) }))
    const { kubeHandlers } = await import('./handlers.ts')
    const server = createKubeServer()
    const network = setupServer(...(kubeHandlers(server) as never[]))
    network.listen({ onUnhandledRequest: 'error' })
    return async () => {
      await server.close()
      network.close()
    }
  }, 20_000)

  it('serves HTTP', async () => {
    const response = await fetch('https://cluster.invalid/api/v1/namespaces/default/secrets', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ metadata: { name: 'a' } }),
    })
    expect(await response.json()).toMatchObject({ kind: 'Secret', metadata: { name: 'a' } })
  })

  it.runIf(version === '2.7')('serves a watch over a WebSocket', async () => {
    const socket = new WebSocket('wss://cluster.invalid/api/v1/namespaces?watch=true')
    const [{ data }] = await once(socket, 'message')
    expect(JSON.parse(data)).toMatchObject({ type: 'ADDED', object: { kind: 'Namespace' } })
  })
})
