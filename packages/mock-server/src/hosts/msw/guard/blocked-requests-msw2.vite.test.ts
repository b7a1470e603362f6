import { setupServer } from 'msw-v2/node'
import { describe, vi } from 'vitest'
import { itBlocksEveryClient } from '../../../../test/every-client.ts'
import { createKubeServer } from '../../../index.ts'
import { kubeHandlers } from '../../msw.ts'

vi.mock('msw', () => import('msw-v2'))

describe('after msw 2 has closed', () => {
  itBlocksEveryClient(async (baseUrl) => {
    const server = createKubeServer()
    const network = setupServer(...(kubeHandlers(server, { baseUrl }) as never[]))
    network.listen()
    network.close()
    await server.close()
  })
})
