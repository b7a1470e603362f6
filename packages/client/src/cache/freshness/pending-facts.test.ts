import { expect, it } from 'vitest'
import { type Fact, createFact } from '../../session/tracker/facts.ts'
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
  expect(afterWrites(3, 0).select({ namespace: 'shop', name: 'map-2' })).toMatchObject([{ name: 'map-2' }])
})

it.each([
  ['objects', MAX_PENDING_OBJECTS, false],
  ["tokens' objects", 1000, true],
])('merges the older half of the %s into one version above the limit', (_, limit, isHashed) => {
  expect(folded(afterWrites(limit, 0, isHashed).select(ALL))).toEqual([])
  const facts = afterWrites(limit + 1, 0, isHashed).select(ALL)
  expect(facts).toHaveLength(limit / 2 + 1)
  expect(folded(facts)).toMatchObject([{ namespace: 'shop', name: '', state: { version: String(limit / 2 + 1) } }])
})

it('merges no facts if the watch has delivered most of them', () => {
  const facts = afterWrites(MAX_PENDING_OBJECTS + 1, MAX_PENDING_OBJECTS - 1).select(ALL)
  expect(facts.map(({ state }) => state.kind)).toEqual(['object', 'object'])
})
