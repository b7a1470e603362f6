// msw 2 is the only interception that runs on Node 20, so this file must run there too.
import { setupServer } from 'msw-v2/node'
import { describe, onTestFinished, vi } from 'vitest'
import { describeFailClosed } from '../../../test/fail-closed.ts'
import { createKubeServer } from '../../index.ts'
import { blockRealClusters, kubeHandlers } from '../msw.ts'

vi.mock('msw', () => import('msw-v2'))

function listen(): void {
  const server = createKubeServer()
  const network = setupServer(...(kubeHandlers(server) as never[]))
  network.listen({ onUnhandledRequest: 'bypass' })
  onTestFinished(() => server.close())
  onTestFinished(() => network.close())
}

describeFailClosed('kubeHandlers() and msw 2', { start: listen, decides: 'msw 2', clients: ['fetch', 'node:http'] })

describe('after blockRealClusters()', () => {
  const start = async (): Promise<void> => {
    onTestFinished(await blockRealClusters())
    listen()
  }
  describeFailClosed('kubeHandlers() and msw 2', {
    start,
    decides: 'msw 2',
    // On Node 20, nothing intercepts the handwritten requests of a socket, and undici 8 does not load.
    ...(process.versions.node.startsWith('20.') && { clients: ['fetch', 'node:http', 'node:http2'] }),
  })
})
