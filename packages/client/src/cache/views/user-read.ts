import { addressOfCollection } from '../../api/resource/observe-listing.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { stateAtVersion } from '../../facts/response-state.ts'
import { type Fact, type Subject, createFact, idOf, selectorIdOf } from '../../facts/facts.ts'
import type { Address } from '../../facts/address.ts'
import type { VersionTracker } from '../../session/internal.ts'
import type { ShownListener } from '../freshness/goal.ts'
import { mayApply, overlaps } from '../freshness/judge.ts'
import { type ReadScope, selectorsOf } from '../freshness/read-scope.ts'
import type { CollectionSpec } from './collection-pool.ts'

/**
 * Records the result of a read on behalf of a user (the `as` option) in that user's session. The user can decode the
 * session token, so the record holds only resource versions and data that the access review allowed.
 */
export class UserRead<T extends KubeObject> {
  readonly #tracker: VersionTracker
  readonly #address: Address
  readonly #scope: ReadScope
  readonly #selectorId: string
  readonly #shown: Parameters<ShownListener>[] = []

  constructor(tracker: VersionTracker, { resource, options }: CollectionSpec<T>, scope: ReadScope) {
    this.#tracker = tracker
    this.#address = addressOfCollection(resource)
    this.#scope = scope
    this.#selectorId = selectorIdOf(selectorsOf(scope, options))
  }

  readonly onShown: ShownListener = (fact, objects) => {
    if (overlaps(fact, this.#scope)) this.#shown.push([fact, objects])
  }

  record(): void {
    for (const [fact, objects] of this.#shown) this.#add(this.#redact(fact), objects)
  }

  /**
   * Records an empty result only if the user's session has already seen an object in this namespace. Without the
   * record, a later read could show that object again.
   *
   * Other empty results are not recorded, because the user's token would reveal which namespaces match the
   * `namespaceSelector`.
   */
  recordEmptyResult(): void {
    const isSighting = (fact: Fact): boolean =>
      Boolean(fact.namespace) && mayShowObjects(fact.state) && mayApply(fact, this.#scope)
    if (this.#tracker.scopes.factsAbout(this.#address).some(isSighting)) this.record()
  }

  #redact(fact: Fact): Fact {
    const scope = this.#scope
    const { state } = fact
    if (scope.name) return fact.name ? fact : versionOnly(fact, scope)
    // Remove the labels and fields, because the object may be outside the selectors that the access review covered.
    if (state.kind === 'object') return { ...fact, id: idOf(fact), state: { ...state, attributes: undefined } }
    if (state.kind !== 'listing') return fact
    if (fact.name) return versionOnly(fact, fact)
    if (fact.namespace === scope.namespace && state.selectorId === this.#selectorId) return fact
    const newest = state.newest === state.version ? state.version : undefined
    return { ...fact, id: idOf(fact), state: { ...state, count: undefined, newest } }
  }

  #add(fact: Fact, objects?: readonly unknown[]): void {
    const address = { ...this.#address, namespace: fact.namespace, name: fact.name }
    this.#tracker.recordCachedRead(address, fact.state)
    this.#tracker.recordFact(address, fact, objects)
  }
}

function mayShowObjects(state: Fact['state']): boolean {
  return state.kind !== 'gone' && !(state.kind === 'listing' && state.count === 0)
}

function versionOnly({ state }: Fact, subject: Partial<Subject>): Fact {
  return createFact(subject, stateAtVersion(state.version))
}
