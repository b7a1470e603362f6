import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { ShownItems } from './initial-items.ts'

const write = fc.record({ name: fc.constantFrom('a', 'b', 'c'), isDelete: fc.boolean() })

/** The collection after each write. */
function statesOf(writes: readonly { name: string; isDelete: boolean }[]): KubeObject[][] {
  const objects = new Map<string, KubeObject>()
  return writes.map(({ name, isDelete }, index) => {
    const uid = objects.get(name)?.metadata?.uid ?? `uid-${index}`
    if (isDelete) objects.delete(name)
    else objects.set(name, { metadata: { name, uid, resourceVersion: String(index + 1) } })
    return [...objects.values()]
  })
}

it('never takes an object back, whether the server render or the watch is ahead', async () => {
  const steps = fc.array(fc.record({ isRender: fc.boolean(), advance: fc.nat(4) }), { maxLength: 12 })
  const property = fc.property(fc.array(write, { minLength: 1, maxLength: 24 }), steps, (writes, schedule) => {
    const states = statesOf(writes)
    const shown = new ShownItems<KubeObject>()
    const versions = new Map<unknown, number>()
    const gone = new Set<unknown>()
    let [rendered, watched] = [0, 0]
    for (const { isRender, advance } of [{ isRender: true, advance: 0 }, ...schedule]) {
      // The hook uses the watch only once it has caught up with the render.
      if (isRender) rendered = Math.min(rendered + advance, states.length - 1)
      else watched = Math.min(Math.max(watched, rendered) + advance, states.length - 1)
      const before = shown.items ?? []
      const items = isRender ? shown.mergedWith(states[rendered]!) : states[watched]!
      shown.record(items, states[rendered])
      const uids = items.map(({ metadata }) => metadata?.uid)
      for (const { metadata } of before) if (!uids.includes(metadata?.uid)) gone.add(metadata?.uid)
      for (const { metadata: { name, uid, resourceVersion } = {} } of items) {
        expect(gone).not.toContain(uid)
        expect(Number(resourceVersion)).toBeGreaterThanOrEqual(versions.get(name) ?? 0)
        versions.set(name, Number(resourceVersion))
      }
      if (isRender && rendered >= watched) expect(items).toEqual(expect.arrayContaining(states[rendered]!))
    }
  })
  await fc.assert(property, { numRuns: 500 })
})
