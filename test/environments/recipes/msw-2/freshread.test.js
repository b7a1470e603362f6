import test from 'node:test'
import { Informer, KubeClient } from '@freshread/client'
import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers, setupKubeServer } from '@freshread/mock-server/msw'
import { setupServer } from 'msw/node'
import { check } from './checks.js'

/** Sets up MSW manually with kubeHandlers, as setupKubeServer's error recommends under msw 2. */
async function serve() {
  const server = createKubeServer()
  const network = setupServer(...kubeHandlers(server))
  network.listen({ onUnhandledRequest: 'error' })
  const close = async () => {
    await server.close()
    network.close()
  }
  return { url: 'https://any.cluster', server, close }
}

test('FreshRead', () => check({ setup: setupKubeServer, serve, KubeClient, Informer }))
