import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Fact, createFact } from '../../facts/facts.ts'
import type { FactSnapshot } from './fact-log.ts'
import { MAX_PENDING_OBJECTS, PendingFacts } from './pending-facts.ts'

const ALL = { namespace: '', name: '' }

/** Adds writes to distinct objects, at versions 1 to `count`, for a store at `position`. */
function afterWrites(count: number, position: number, isHashed = false): PendingFacts {
  const pending = new PendingFacts(({ state }) => Number(state.version) <= position)
  for (let version = 1; version <= count; version++) {
    const subject = { namespace: 'shop', name: `map-${version}`, isHashed }
    pending.add(createFact(subject, { kind: 'object', version: String(version) }))
  }
  return pending
}

const folded = (facts: readonly Fact[]): Fact[] => facts.filter(({ state }) => state.kind === 'changed')

it("select() with a name returns only that object's facts", () => {
  expect([...afterWrites(3, 0).select({ namespace: 'shop', name: 'map-2' })()]).toMatchObject([{ name: 'map-2' }])
})

it.each([
  ['objects', MAX_PENDING_OBJECTS, false],
  ["tokens' objects", 1000, true],
])('merges the older half of the %s into one version above the limit', (_, limit, isHashed) => {
  expect(folded([...afterWrites(limit, 0, isHashed).select(ALL)()])).toEqual([])
  const facts = [...afterWrites(limit + 1, 0, isHashed).select(ALL)()]
  expect(facts).toHaveLength(limit / 2 + 1)
  expect(folded(facts)).toMatchObject([{ namespace: 'shop', name: '', state: { version: String(limit / 2 + 1) } }])
})

it('merges no facts if the watch has delivered most of them', () => {
  const facts = [...afterWrites(MAX_PENDING_OBJECTS + 1, MAX_PENDING_OBJECTS - 1).select(ALL)()]
  expect(facts.map(({ state }) => state.kind)).toEqual(['object', 'object'])
})

const write = (name: string, version: number): Fact =>
  createFact({ namespace: 'shop', name }, { kind: 'object', version: String(version) })
const versionsOf = (facts: Iterable<Fact>) => Array.from(facts, ({ state }) => Number(state.version))

it('a selection keeps the facts that it started with, and ignores later writes', () => {
  const pending = afterWrites(2, 0)
  const earlier = pending.select(ALL)
  for (let version = 3; version <= 20; version++) pending.add(write('map-1', version))
  expect(versionsOf(earlier())).toEqual([2, 1])
  expect(versionsOf(pending.select(ALL)())).toEqual([20, 2])
})

it('selections find out only once that the store has met a fact', () => {
  let judgements = 0
  const pending = new PendingFacts(() => ++judgements > 0)
  const selections = Array.from({ length: 100 }, (_, n) => {
    pending.add(write(`map-${n}`, n + 1))
    return pending.select(ALL)
  })
  expect(selections.toReversed().flatMap((facts) => [...facts()])).toEqual([])
  expect(judgements).toBe(100)
})

it('every selection has the newest unmet write of each object at its start', async () => {
  const step = fc.oneof(fc.nat(5), fc.constantFrom('select', 'advance', 'read'))
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
      let [position, version] = [0, 0]
      const pending = new PendingFacts(({ state }) => Number(state.version) <= position)
      const written = new Map<number, number>()
      const selections: [FactSnapshot, number[]][] = []
      for (const each of [...steps, 'read']) {
        if (typeof each === 'number') pending.add(write(`map-${each}`, written.set(each, ++version).get(each)!))
        if (each === 'advance') position = Math.min(position + 1, version)
        if (each === 'select') selections.push([pending.select(ALL), [...written.values()].sort((a, b) => b - a)])
        for (const [facts, versions] of each === 'read' ? selections : []) {
          expect(versionsOf(facts())).toEqual(versions.filter((known) => known > position))
        }
      }
    }),
  )
})
