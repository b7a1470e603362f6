import { setupServer } from 'msw/node'
import { describe, onTestFinished } from 'vitest'
import { itBlocksEveryClient } from '../../../../test/every-client.ts'
import { createKubeServer } from '../../../index.ts'
import { blockRealClusters, kubeHandlers } from '../../msw.ts'

describe('after MSW has closed', () => {
  itBlocksEveryClient(async (baseUrl) => {
    const server = createKubeServer()
    const network = setupServer(...kubeHandlers(server, { baseUrl }))
    network.listen()
    network.close()
    await server.close()
  })
})

describe('under blockRealClusters()', () => {
  itBlocksEveryClient(async () => onTestFinished(await blockRealClusters()))
})
