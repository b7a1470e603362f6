import { setupServer } from 'msw-v2/node'
import { vi } from 'vitest'
import { itKeepsTheGuardsRules } from '../../../../test/lasting-guard.ts'

vi.mock('msw', () => import('msw-v2'))

itKeepsTheGuardsRules(setupServer)
