import { describe, expect, it } from 'vitest'
import { stateOfListing } from '../../facts/response-state.ts'
import { type Fact, type ListingState, createFact } from '../../facts/facts.ts'
import { ScopeTree, hasUnconfirmedChange } from '../../session/tracker/scope-tree.ts'
import type { Follower } from '../../session/tracker/version-tracker.ts'
import type { Judge } from './judge.ts'
import { LookupResults } from './lookup-results.ts'
import { PendingFacts } from './pending-facts.ts'
import { ViewGroup } from './view-group.ts'
import { ViewHistory } from './view-history.ts'

const ALL = { namespace: '', name: '' }
const LABELS = { large: 'x'.repeat(900_000) }

/** Ten listings of different selections at versions 1 to 10. Three fit the budget. */
function listings(): Fact<ListingState>[] {
  return Array.from({ length: 10 }, (_, index) => {
    const selectors = { labelSelector: `app=${index}` }
    return createFact(
      ALL,
      stateOfListing(String(index + 1), selectors, [{ metadata: { name: 'a' } }], () => LABELS),
    )
  })
}

const versionsWithItems = (facts: readonly Fact[]) =>
  facts.flatMap(({ state }) => (state.kind === 'listing' && state.items ? Number(state.version) : []))

it('a session keeps the items of only its newest lists, summarizes the older ones, and can still pin', () => {
  const address = { cluster: 'c', resource: 'pods' }
  const tree = new ScopeTree(1000)
  for (const listing of listings()) tree.addFact(address, listing)
  expect(versionsWithItems(tree.factsAbout(address))).toEqual([8, 9, 10])
  expect(tree.factsAbout(address)).toHaveLength(10)
  expect(hasUnconfirmedChange(tree.resolve(address))).toBe(false)
})

describe('an informer', () => {
  function pendingAfterListings(size: number, position: number): Fact[] {
    const hasReached = (version: string | undefined) => Number(version) <= position
    const pending = new PendingFacts(({ state }) => hasReached(state.version), { size, hasReached })
    for (const listing of listings()) pending.add(listing)
    // Keeps `select` from forgetting anything itself.
    position = 0
    return [...pending.select(ALL)()].toReversed()
  }

  it("drops a list's items once its watch has passed that list's version, without a read", () => {
    expect(pendingAfterListings(0, 9)).toMatchObject([{ state: { version: '10' } }])
  })

  it('keeps the version of older lists whose items exceed the limit', () => {
    const facts = pendingAfterListings(0, 0)
    expect(versionsWithItems(facts)).toEqual([8, 9, 10])
    expect(facts.map(({ state }) => state)).toContainEqual({ kind: 'changed', version: '7' })
  })

  it('keeps the items of more lists if its store is larger', () => {
    expect(versionsWithItems(pendingAfterListings(5000, 0))).toHaveLength(10)
  })

  it('keeps only its newest relists in the history for other views', () => {
    const history = new ViewHistory(ALL, {})
    for (const { state } of listings()) history.recordList(state, '')
    expect(versionsWithItems(history.between('7', '10')!)).toEqual([8, 9, 10])
    expect(history.between('6', '10')).toBeUndefined()
  })

  it('keeps only the newest results of its own lists while its watch is down', () => {
    const judge = { subject: ALL, store: { size: 0 } } as Judge
    const results = new LookupResults(judge, new ViewGroup(), {} as Follower)
    const scopes = listings().map((listing) => {
      const scope = { ...ALL, ...listing.state.selectors }
      results.add(scope, listing)
      return scope
    })
    expect(versionsWithItems(scopes.flatMap((scope) => results.covering(undefined, scope, 0, '1')))).toEqual([8, 9, 10])
  })
})
