// Repeats the TanStack Query tests with the oldest supported version.
import { describe, vi } from 'vitest'

vi.mock('@tanstack/query-core', () => import('query-core-5.0'))

describe('queries', async () => {
  await import('../../src/integrations/tanstack/tanstack-query.test.ts')
})
describe('live queries', async () => {
  await import('../../src/integrations/tanstack/live-query.test.ts')
})
describe('orderings', async () => {
  await import('../../src/integrations/tanstack/orderings.test.ts')
})
