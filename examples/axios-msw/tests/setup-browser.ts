import { setupWorker } from 'msw/browser'
import { afterAll, beforeAll } from 'vitest'
import { handlers } from './server.ts'

const worker = setupWorker(...handlers)
beforeAll(() => worker.start({ quiet: true }))
afterAll(() => worker.stop())
