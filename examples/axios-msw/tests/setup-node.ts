import { blockRealClusters } from '@freshread/mock-server/msw'
import { setupServer } from 'msw/node'
import { afterAll, beforeAll } from 'vitest'
import { backendHandler } from './backend.ts'
import { replicaHandlers } from './replicas.ts'
import { handlers } from './server.ts'

// Without this, msw 3 sends a malformed request to the real address. It needs Node 22.12, as msw 3 does.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
if (major > 22 || (major === 22 && minor >= 12)) await blockRealClusters()

const network = setupServer(backendHandler, ...handlers, ...replicaHandlers)
beforeAll(() => network.listen())
afterAll(() => network.close())
