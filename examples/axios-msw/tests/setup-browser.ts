import { setupWorker } from 'msw/browser'
import { afterAll, beforeAll } from 'vitest'
import { backendHandler } from './backend.ts'
import { replicaHandlers } from './replicas.ts'
import { handlers } from './server.ts'

const worker = setupWorker(backendHandler, ...handlers, ...replicaHandlers)
beforeAll(() => worker.start({ quiet: true }))
afterAll(() => worker.stop())
