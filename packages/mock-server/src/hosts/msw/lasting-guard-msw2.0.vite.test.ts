import { setupServer } from 'msw-v2.0/node'
import { vi } from 'vitest'
import { itKeepsTheGuardsRules } from '../../../test/lasting-guard.ts'

vi.mock('msw', async () => ({ ...(await import('msw-v2.0')), WebSocketHandler: undefined }))

itKeepsTheGuardsRules(setupServer)
