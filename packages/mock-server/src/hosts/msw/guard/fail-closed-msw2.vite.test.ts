import { setupServer } from 'msw-v2/node'
import { describe, onTestFinished, vi } from 'vitest'
import { describeFailClosed } from '../../../../test/fail-closed.ts'
import { createKubeServer } from '../../../index.ts'
import { blockRealClusters, kubeHandlers } from '../../msw.ts'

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
  describeFailClosed('kubeHandlers() and msw 2', { start, decides: 'msw 2' })
})
