// Repeats the tests of defineResource with the oldest supported zod.
import { describe, vi } from 'vitest'

vi.mock('zod', () => import('zod-4.2'))
vi.mock('zod/mini', () => import('zod-4.2/mini'))

describe('schemas', async () => {
  await import('../../src/extension/resource/schema/structural.test.ts')
})
describe('resources', async () => {
  await import('../../src/extension/resource/define-resource.test.ts')
})
describe('built-in types', async () => {
  await import('../../src/extension/resource/built-in.test.ts')
})
