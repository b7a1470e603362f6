// A fact is something that a session has learned from a response. It is `met` once the store's resource version (its
// position) reaches the fact's version. Until then, these rules apply to one object:
//
// | Fact                         | The store        | Verdict       | Why this is safe                                |
// |------------------------------|------------------|---------------|-------------------------------------------------|
// | `object`                     | Holds that name  | `due`         | The watch must update or remove the older copy  |
// | `object` that matches        | Lacks it         | `due`         | The watch must add it                           |
// | `object` that does not match | Lacks it         | `met-for-now` | The object should be absent, and it is          |
// | `gone`                       | Holds that uid   | `due`         | The deletion has not arrived yet                |
// | `gone`                       | Lacks that name  | `met-for-now` | The object should be absent, and it is          |
//
// If the store holds the name of a deleted object with another uid, the stored object is either older or newer than the
// deleted one. Any known version of the deleted object shows which:
//
// - If the store has reached that version, the stored object is the newer one. The fact is `met`.
// - If the store has not reached it, the stored object is the older one. The fact is `due`.
// - If no such version is known, the fact is `undecided`.
//
// Each item of a `KubeClient` list is judged like an `object` fact. The store may also hold an object that matches the
// list's selectors but is not in the list. That object must have changed after the store's position, so the fact is `due`.
//
// A read from a view records a listing without items, so that its cost does not depend on the size of the view. It has
// only the number of objects and the version of the store's last change. It does not use the version of a bookmark,
// because another replica's watch is certain to receive the change, but not the bookmark. A plain `Informer` and a view
// with subscribers record such a listing after each event, because a caller can see their stores without a read.
//
// A listing without items is judged as follows:
//
// - If its namespace and selectors equal those of the store or of a recent read, compare counts. The fact is `due`
//   until the store has reached the listing's newest change, and has no more objects than the listing.
// - If it comes from another view, check that view's events that are newer than this store, one by one. A view keeps
//   each event in its `ViewHistory` until all other views have passed it.
// - Any other listing is `undecided`.
import { digest } from '../../lib/digest.ts'
import { LruMap } from '../../lib/lru-map.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { labelRequirements, meetsRequirement } from '../../api/values/label-selector.ts'
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import type { Attributes } from '../../facts/attributes.ts'
import {
  type ChangedState,
  type Fact,
  type GoneState,
  type ListingState,
  type ObjectState,
  type Selectors,
  type Subject,
  fingerprintOf,
  keyOf,
  selectorIdOf,
  subjectOfKey,
  versionOf,
} from '../../facts/facts.ts'
import { listedName, objectState } from '../../facts/response-state.ts'
import { type ReadScope, selectorsOf } from './read-scope.ts'
import { type Match, Selector } from './selector.ts'
import { subjectOf } from '../store/object-key.ts'
import type { Store } from '../store/store.ts'
import type { AwaitedChange } from '../watch/waiter-index.ts'
import { type Verdict, worstOf } from './verdict.ts'
import { ViewHistory } from './view-history.ts'

interface JudgeOptions {
  readonly apiVersion: string
  readonly namespace: string
  readonly selectors: Selectors
  readonly store: Store<KubeObject>
  /** Returns a stored object's labels and selectable fields, or `undefined` if a transform may have changed them. */
  describe(object: KubeObject): Attributes | undefined
}

/** The difference between two selectors. `ours` has the terms that are in the store's selector but not a list's. */
interface SelectorDifference {
  readonly ours: Selector
  /** The terms that only the listing has, or `undefined` if only a hash of its selector is known. */
  readonly theirs: Selector | undefined
}

const MAX_READ_SCOPES = 1000

/** Decides whether a store reflects a fact, without a request. design/internals/view-reads.md defines the terms. */
export class Judge {
  /** The namespace and name that the store is limited to. */
  readonly subject: Subject
  readonly selector: Selector
  readonly selectorId: string
  readonly store: Store<KubeObject>
  readonly describe: JudgeOptions['describe']
  history: ViewHistory
  readonly #options: JudgeOptions
  readonly #differences = new WeakMap<ListingState, SelectorDifference>()
  /** The namespaces and selectors of recent lists from views, keyed by hash, because tokens carry only hashes. */
  readonly #readScopes = new LruMap<ReadScope>(MAX_READ_SCOPES)
  /** Caches the results of store scans until the store changes. */
  #scanned = { revision: -1, listings: new WeakMap<ListingState, Verdict>(), histories: new WeakMap<object, string>() }

  constructor(options: JudgeOptions) {
    const { apiVersion, namespace, selectors, store } = options
    this.#options = options
    this.subject = { namespace, name: listedName(namespace, selectors.fieldSelector) }
    this.selector = Selector.parse(apiVersion, selectors)
    this.describe = options.describe
    this.selectorId = selectorIdOf(selectors)
    this.store = store
    this.history = new ViewHistory(this.subject, selectors)
  }

  /** Discards the store's event history, after the informer has stopped or the server's storage was restored. */
  reset(): void {
    this.history = new ViewHistory(this.subject, this.#options.selectors)
  }

  /** Remembers a list's namespace and selector by their hashes, because a session token contains only the hashes. */
  rememberScope(scope: ReadScope): void {
    this.#readScopes.set(selectionKey(scope, selectorIdOf(selectorsOf(scope, this.#options.selectors))), scope)
  }

  /** @param scope the part of the store that will be read */
  judge(fact: Fact, scope: Subject): Verdict {
    const { state } = fact
    const version = versionOf(fact)
    if ((version !== undefined && this.store.hasReached(version)) || !this.concerns(fact, scope)) return 'met'
    switch (state.kind) {
      case 'object':
        return this.#judgeObject(fact, state, this.selector)
      case 'gone':
        return this.#judgeDeletion(fact, state)
      case 'listing':
        return this.#judgeListing(fact, state, scope)
      case 'changed':
        return this.#judgeChange(fact, state, scope)
    }
  }

  /** Names the change that a fact lacks if it is not met. Returns `undefined` if any event could change its verdict. */
  awaitedChange(fact: Fact, scope: Subject): AwaitedChange | undefined {
    const { state } = fact
    const version = versionOf(fact)
    // The watch is certain to deliver a selected object's version. Its earlier changes must not wake all its writers.
    if (state.kind === 'object' && this.selector.matches(fact, state.attributes, state.uid)) return { version }
    if (fact.name) {
      const lastVersion = state.kind === 'gone' ? state.lastVersion : undefined
      return { object: fact, version: this.store.hasReached(lastVersion) ? version : lastVersion }
    }
    if (state.kind !== 'listing' || scope.name || this.store.hasReached(state.newest)) return undefined
    const { ours } = this.#differenceFrom(state)
    // The watch is certain to deliver the listing's newest change if it selects everything that the listing did.
    const isInScope = !scope.namespace || (fact.namespace !== '' && overlaps(fact, scope))
    if (isInScope && ours.isEmpty) return { version: isOlder(version, state.newest) ? version : state.newest }
    for (const [key, item] of state.items ?? []) {
      const object = subjectOfKey(key)
      if (overlaps(object, scope) && this.#judgeObject(object, item, ours) === 'due') return { object, version }
    }
    return undefined
  }

  /** Whether a fact can apply to an object that is in `scope` and that the store could hold. */
  concerns(fact: Subject, scope: Subject): boolean {
    return overlaps(fact, scope) && (!fact.name || this.selector.matches(fact) !== false)
  }

  readonly stateOf = (stored: KubeObject): ObjectState => objectState(stored, this.describe(stored))

  /** Returns a known resourceVersion of a deleted object, from either the response or the watch. */
  lastVersionOf(fact: Subject, state: GoneState): string | undefined {
    return state.lastVersion ?? (state.uid && this.store.removedVersion(uidHash(fact, state.uid)))
  }

  /** Whether every object that the store could hold matches a listing's selectors. */
  isWithin(state: ListingState): boolean {
    return this.#differenceFrom(state).theirs?.isEmpty ?? false
  }

  #judgeObject(subject: Subject, { version, attributes, uid }: ObjectState, selector: Selector): Verdict {
    if (this.store.hasReached(version)) return 'met'
    // The stored version is older, so the watch will change or remove it.
    return this.store.find(subject) ? 'due' : dueIf(selector.matches(subject, attributes, uid))
  }

  #judgeDeletion(subject: Subject, state: GoneState): Verdict {
    const stored = this.store.find(subject)
    // If the watch has a selector, a late event may still add the deleted object, so later reads must check again.
    if (!stored && !this.selector.isEmpty) return 'met-for-now'
    const lastVersion = this.lastVersionOf(subject, state)
    const isPastCreation = lastVersion !== undefined && this.store.hasReached(lastVersion)
    if (!stored) return isPastCreation ? 'met' : 'met-for-now'
    const { uid = '' } = stored.metadata ?? {}
    if (uid && [state.uid, state.staleUid].includes(subject.isHashed ? digest(uid) : uid)) return 'due'
    // The store has another object of that name. Only the deleted object's version shows which of them is newer.
    if (lastVersion === undefined) return 'undecided'
    return isPastCreation ? 'met' : 'due'
  }

  #judgeChange(fact: Fact, { isAddition }: ChangedState, scope: Subject): Verdict {
    if (!mayApply(fact, scope)) return 'met'
    // The change added an object, and the store has an object of that name, so the read may proceed. That could still
    // be an older object whose deletion is in flight, so later reads check again (`met-for-now`).
    return isAddition && this.store.find(fact.name ? fact : scope) ? 'met-for-now' : 'undecided'
  }

  #judgeListing(fact: Fact, state: ListingState, scope: Subject): Verdict {
    if (fact.name) return this.#judgeListed(fact, state)
    if (!state.items) return this.#judgeSummary(fact, state, scope)
    if (scope.name) return this.#judgeListed(scope, state)
    const { listings } = this.#scans()
    const verdict = listings.get(state) ?? this.#scan(fact, state, this.subject)
    // Cache only `met-for-now`. Other verdicts can change when the watch advances, even if no object changes.
    if (verdict === 'met-for-now') listings.set(state, verdict)
    return verdict === 'met-for-now' || scope.namespace === this.subject.namespace
      ? verdict
      : this.#scan(fact, state, scope)
  }

  /** Compares the store with a list. Checks each listed item first, and then each stored object that the list lacks. */
  #scan(listed: Subject, state: ListingState, scope: Subject): Verdict {
    const { ours } = this.#differenceFrom(state)
    let verdict: Verdict = 'met-for-now'
    for (const [key, item] of state.items!) {
      if (this.store.hasReached(item.version)) continue
      const subject = subjectOfKey(key)
      if (overlaps(subject, scope)) verdict = worstOf(verdict, this.#judgeObject(subject, item, ours))
      if (verdict === 'due') return verdict
    }
    for (const [key, object] of this.store.entries()) {
      if (state.items!.has(key)) continue
      const subject = subjectOf(object)
      if (overlaps(subject, listed) && overlaps(subject, scope))
        verdict = worstOf(verdict, this.#judgeUnlisted(object, state))
      if (verdict === 'due') return verdict
    }
    return verdict
  }

  #judgeListed(subject: Subject, state: ListingState): Verdict {
    const stored = this.store.find(subject)
    const item = state.items?.get(keyOf(stored ? subjectOf(stored) : subject))
    if (item) return this.#judgeObject(subject, item, this.#differenceFrom(state).ours)
    // An empty listing with `newest` set means that another watch received a DELETED event for this object. Our store
    // still has the object, so wait for our own watch's event.
    if (stored && state.items?.size === 0 && state.newest) return 'due'
    return stored ? this.#judgeUnlisted(stored, state) : 'met-for-now'
  }

  /** Judges a stored object that a newer list lacks. If it matches the list's selectors, the stored copy is stale. */
  #judgeUnlisted(stored: KubeObject, state: ListingState): Verdict {
    const subject = subjectOf(stored)
    if (!isInPage(state, keyOf(subject))) return 'met-for-now'
    const { theirs } = this.#differenceFrom(state)
    return dueIf(theirs?.isEmpty || theirs?.matches(subject, this.describe(stored), stored.metadata?.uid))
  }

  /** Judges a list whose items were not recorded. Reads from views, session tokens and very large lists omit them. */
  #judgeSummary(fact: Fact, state: ListingState, scope: Subject): Verdict {
    if (state.source === this.history) return 'met'
    if (state.page) return 'undecided'
    const key = selectionKey(fact, state.selectorId)
    if (key === selectionKey(this.subject, this.selectorId)) {
      const verdict = this.#judgeByCount(state, this.store.size)
      // A `get` need not wait for the changes of other objects.
      const isUnaffected = (): boolean =>
        this.#judgeByHistory(state.source as ViewHistory, state.version, scope) === 'met-for-now'
      return verdict === 'due' && scope.name && state.source && isUnaffected() ? 'met-for-now' : verdict
    }
    if (state.source) return this.#judgeByHistory(state.source as ViewHistory, state.version, scope)
    const listed = this.#readScopes.get(key)
    const size = listed && this.#countIn(listed)
    return size === undefined ? 'undecided' : this.#judgeByCount(state, size)
  }

  /** Counts the stored objects in a scope. Returns `undefined` if a transform may have changed their labels. */
  #countIn({ namespace, labelSelector = '' }: ReadScope): number | undefined {
    if (!this.describe({})) return undefined
    const requirements = labelRequirements(labelSelector)
    return this.store
      .candidates(namespace === this.subject.namespace ? '' : namespace, requirements)
      .filter(({ metadata }) => requirements.every((each) => meetsRequirement(metadata?.labels, each))).length
  }

  /**
   * Checks the store against a list's item count. The store must first reach the version of the list's newest item.
   * After that, only deletions can be missing, so the store is stale if it has more objects than the list.
   */
  #judgeByCount({ newest, count }: ListingState, size: number): Verdict {
    if (!this.store.hasReached(newest)) return 'due'
    if (count === undefined) return 'undecided'
    return size > count || this.store.exclusions.isHiding() ? 'due' : 'met-for-now'
  }

  #judgeByHistory(history: ViewHistory, version: string, scope: Subject): Verdict {
    const { histories } = this.#scans()
    const facts = history.between(newerOf(histories.get(history), this.store.resourceVersion) ?? '', version)
    if (!facts) return 'undecided'
    let verdict: Verdict = 'met-for-now'
    let isPrefixMet = true
    for (const fact of facts) {
      const overall = this.judge(fact, this.subject)
      if (overall === 'due' || overall === 'undecided') {
        isPrefixMet = false
        verdict = worstOf(verdict, this.judge(fact, scope))
      } else if (isPrefixMet) histories.set(history, fact.state.version!)
    }
    return verdict
  }

  #scans(): { listings: WeakMap<ListingState, Verdict>; histories: WeakMap<object, string> } {
    const { revision } = this.store
    if (this.#scanned.revision !== revision)
      this.#scanned = { revision, listings: new WeakMap(), histories: new WeakMap() }
    return this.#scanned
  }

  #differenceFrom(state: ListingState): SelectorDifference {
    let difference = this.#differences.get(state)
    if (!difference) {
      const selectors = state.selectorId ? state.selectors : {}
      const listed =
        state.selectorId === this.selectorId
          ? this.selector
          : selectors && Selector.parse(this.#options.apiVersion, selectors)
      difference = {
        ours: listed ? this.selector.without(listed) : this.selector,
        theirs: listed?.without(this.selector),
      }
      this.#differences.set(state, difference)
    }
    return difference
  }
}

function selectionKey({ namespace, isHashed }: Subject, selectorId: string): string {
  return `${isHashed ? namespace : digest(namespace)} ${selectorId}`
}

export function isInPage({ page }: ListingState, key: string): boolean {
  return !page || (key > page.after && (page.until === undefined || key <= page.until))
}

export function uidHash({ isHashed }: Subject, uid: string): string {
  return isHashed ? uid : digest(uid)
}

/** Whether two scopes (namespace and name) can contain the same object. Only the first may have hashed names. */
export function overlaps({ namespace, name, isHashed }: Subject, scope: Subject): boolean {
  const isSame = (given: string, plain: string): boolean => given === (isHashed ? digest(plain) : plain)
  if (name && scope.name) return isSame(name, scope.name) && isSame(namespace, scope.namespace)
  return !scope.namespace || (!namespace && !name) || isSame(namespace, scope.namespace)
}

/**
 * Whether a fact may concern an object in `scope`. If the fact has `fingerprints`, it concerns only the objects whose
 * hashes are in that list.
 */
export function mayApply(fact: Fact, scope: Subject): boolean {
  const { fingerprints } = fact.state as ChangedState
  const fingerprint = fingerprints && fingerprintOf(scope, fact)
  return overlaps(fact, scope) && (!fingerprint || fingerprints.includes(fingerprint))
}

/** Converts a selector match to a verdict. If the object matches, the read must wait for its watch event (`due`). */
function dueIf(match: Match): Verdict {
  if (match === undefined) return 'undecided'
  return match ? 'due' : 'met-for-now'
}
