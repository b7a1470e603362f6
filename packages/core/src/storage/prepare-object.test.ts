import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { jsonValue } from '../../../../test/support/json-value.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { prepareObjectForStorage, sameStoredForm } from './prepare-object.ts'

describe('prepareObjectForStorage', () => {
  it('removes resourceVersion and selfLink without mutating its input', () => {
    const object = { metadata: { name: 'a', resourceVersion: '5', selfLink: '/x' }, spec: {} }
    const prepared = prepareObjectForStorage(object)
    expect(prepared).toEqual({ metadata: { name: 'a' }, spec: {} })
    expect(object.metadata.resourceVersion).toBe('5')
    expect(prepareObjectForStorage(prepared)).toBe(prepared)
  })
})

describe('sameStoredForm', () => {
  const object = (spec: unknown): KubeObject => ({ metadata: {}, spec })

  it('compares values as JSON', async () => {
    await fc.assert(
      fc.property(jsonValue({ maxDepth: 3 }), jsonValue({ maxDepth: 3 }), (a, b) => {
        // A copy, for what is the same object is the same without looking.
        expect(sameStoredForm(object(a), JSON.parse(JSON.stringify(object(a))) as KubeObject)).toBe(true)
        const canonical = (value: unknown): string =>
          JSON.stringify(value, (_key, value: unknown) => {
            if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
            return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
          })
        expect(sameStoredForm(object(a), object(b))).toBe(canonical(a) === canonical(b))
      }),
    )
  })

  it('ignores key order and undefined values', () => {
    expect(sameStoredForm(object({ a: 1, b: 2 }), object({ b: 2, a: 1, c: undefined }))).toBe(true)
    expect(sameStoredForm(object([1, 2]), object([2, 1]))).toBe(false)
    expect(sameStoredForm(object([]), object({}))).toBe(false)
    expect(sameStoredForm(object(null), object({}))).toBe(false)
  })

  it('ignores resourceVersion and selfLink only directly under metadata', () => {
    const a = { metadata: { resourceVersion: '1', selfLink: 'x' }, spec: { resourceVersion: '1' } }
    expect(sameStoredForm(a, { metadata: {}, spec: { resourceVersion: '1' } })).toBe(true)
    expect(sameStoredForm(a, { metadata: {}, spec: { resourceVersion: '2' } })).toBe(false)
    expect(sameStoredForm({ metadata: { labels: { selfLink: 'a' } } }, { metadata: { labels: {} } })).toBe(false)
  })
})
