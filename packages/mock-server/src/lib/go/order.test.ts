import { goJSON, OrderedObject } from '@freshread/core/apiserver'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { inGoOrder } from './order.ts'
import { goType } from './types.ts'

const shuffled = <T>(entries: Readonly<Record<string, T>>): fc.Arbitrary<Record<string, T>> =>
  fc
    .shuffledSubarray(Object.entries(entries), { minLength: Object.keys(entries).length })
    .map((some) => Object.fromEntries(some))

describe('inGoOrder', () => {
  it("orders a struct's keys as Go declares its fields, regardless of insertion order", async () => {
    const metadata = { name: 'a', uid: 'u', labels: {}, ownerReferences: [], managedFields: [] }
    const container = { name: 'c', image: 'i', args: [], env: [] }
    const pod = fc.tuple(shuffled(metadata), shuffled(container)).chain(([meta, one]) =>
      shuffled<unknown>({
        kind: 'Pod',
        apiVersion: 'v1',
        metadata: meta,
        spec: { containers: [one], hostPID: true },
      }),
    )
    await fc.assert(
      fc.property(pod, (value) => {
        expect(goJSON(inGoOrder(value, goType('api.core.v1.Pod')))).toBe(
          `{"kind":"Pod","apiVersion":"v1","metadata":${goJSON(metadata)},"spec":{"containers":[${goJSON(container)}],"hostPID":true}}`,
        )
      }),
    )
  })

  it("sorts a map's keys by their bytes, even numeric keys", async () => {
    const names = ['', '10', '9', '__proto__', 'a', 'constructor', '\uffee', '\u{10000}']
    await fc.assert(
      fc.property(shuffled(Object.fromEntries(names.map((name) => [name, 1]))), (map) => {
        const text = `{${names.map((name) => `${JSON.stringify(name)}:1`).join(',')}}`
        expect(goJSON(inGoOrder(map, undefined))).toBe(text)
        expect(goJSON(inGoOrder({ x: [map] }, undefined))).toBe(`{"x":[${text}]}`)
      }),
    )
  })

  it('keeps the key order of raw JSON, except in maps with numeric keys', () => {
    const data = { spec: { template: { metadata: { labels: { 9: 'b', 10: 'a', $: 'c' } }, $patch: 'replace', a: 1 } } }
    expect(goJSON(inGoOrder({ data }, goType('api.apps.v1.ControllerRevision')))).toBe(
      '{"data":{"spec":{"template":{"metadata":{"labels":{"$":"c","10":"a","9":"b"}},"$patch":"replace","a":1}}}}',
    )
  })

  it('returns the same object if its keys are already in order', () => {
    const value = { apiVersion: 'v1', data: { a: 'b', c: ['d', { e: 1 }] }, kind: 'X' }
    expect(inGoOrder(value, undefined)).toBe(value)
  })

  it('does not mutate its input', () => {
    const value = { b: { 2: 'x', 10: 'y' }, a: 1 }
    const before = JSON.stringify(value)
    expect((inGoOrder(value, undefined) as Record<string, unknown>)['b']).toBeInstanceOf(OrderedObject)
    expect(JSON.stringify(value)).toBe(before)
  })
})
