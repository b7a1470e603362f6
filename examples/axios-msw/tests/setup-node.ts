import { setupServer } from 'msw/node'
import { afterAll, beforeAll } from 'vitest'
import { backendHandler } from './backend.ts'
import { replicaHandlers } from './replicas.ts'
import { handlers } from './server.ts'

const network = setupServer(backendHandler, ...handlers, ...replicaHandlers)
beforeAll(() => network.listen())
afterAll(() => network.close())
