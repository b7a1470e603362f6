import { setupServer } from 'msw/node'
import { afterAll, beforeAll } from 'vitest'
import { handlers } from './server.ts'

const network = setupServer(...handlers)
beforeAll(() => network.listen())
afterAll(() => network.close())
