import { setupServer } from 'msw/node'
import { itKeepsTheGuardsRules } from '../../../../test/lasting-guard.ts'

itKeepsTheGuardsRules(setupServer)
