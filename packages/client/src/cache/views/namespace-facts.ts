// A session that has written or read an object knows that its Namespace existed at that version, but not which labels
// it had. Until the watch of the Namespaces has caught up, a view with `namespaceSelector` must not assume a mismatch.
// Each fact about an object therefore gives the read of the Namespaces a `changed` fact about that object's Namespace.
// It is `met-for-now` while the store holds the Namespace.
import { isNewer } from '../../protocol/resource-version.ts'
import {
  type ChangedState,
  type Fact,
  type Subject,
  createFact,
  idOf,
  mergeFacts,
  subjectOfKey,
  versionOf,
} from '../../session/tracker/facts.ts'
import { type Judge, mayApply } from '../freshness/judge.ts'
import type { Selector } from '../freshness/selector.ts'
import { subjectOf } from '../store/object-key.ts'

interface Context {
  /** The objects that will be read. */
  readonly scope: Subject
  /** The view's own. Objects that do not match it stay hidden, whatever labels their Namespace has. */
  readonly selector: Selector
  /** The running informers of the view's resource. */
  readonly siblings: readonly Judge[]
  /** Whether the watch of the Namespaces has reached a version. */
  hasReached(version: string): boolean
}

/** Derives facts about Namespaces from facts about their objects. */
export function namespaceFacts(facts: readonly Fact[], context: Context): Fact[] {
  const mayBeHidden = (fact: Fact): boolean => {
    const { state } = fact
    const version = versionOf(fact)
    if (state.kind === 'gone' || (version && context.hasReached(version)) || !mayApply(fact, context.scope))
      return false
    return state.kind !== 'object' || context.selector.matches(fact, state.attributes, state.uid) !== false
  }
  const objects = facts.filter(mayBeHidden).flatMap((fact) => expandListing(fact, context))
  return mergeFacts(objects.filter(mayBeHidden).map(toNamespaceFact)).map((fact) => ({
    ...fact,
    state: { ...(fact.state as ChangedState), isAddition: true },
  }))
}

/** Replaces a listing with facts about the objects that it has shown, as far as those are known. */
function expandListing(fact: Fact, { scope, siblings, hasReached }: Context): Fact[] {
  const { state } = fact
  if (state.kind !== 'listing') return [fact]
  if (state.count === 0) return []
  const id = idOf(fact)
  if (state.items) return [...state.items].map(([key, item]) => ({ ...fact, ...subjectOfKey(key), id, state: item }))
  // A sibling's store shows which objects its events concerned. A list needs only their namespaces.
  const source = fact.namespace && !scope.name ? undefined : siblings.find(({ history }) => history === state.source)
  if (!source) return [{ ...fact, state: { kind: 'changed', version: state.newest ?? state.version } }]
  // The store may have changed since the listing, which cannot have shown a later version than its own.
  const changed = (subject: Subject, version: string): Fact => ({
    ...fact,
    ...subject,
    id,
    state: { kind: 'changed', version: isNewer(version, state.version) ? state.version : version },
  })
  const stored = (scope.name ? [source.store.find(scope)] : source.store.list()).flatMap((object) => {
    const version = object?.metadata?.resourceVersion
    if (!object || !version || hasReached(version)) return []
    const current = { ...fact, ...subjectOf(object), id, state: source.stateOf(object) }
    return isNewer(version, state.version) ? changed(subjectOf(object), version) : current
  })
  const former = Array.from(source.history.formerObjects.values(), ({ version, ...subject }) =>
    changed(subject, version),
  )
  return [...stored, ...former]
}

function toNamespaceFact(fact: Fact): Fact {
  const { namespace, isHashed, sequence } = fact
  const version = versionOf(fact)
  // The objects of a listing have one id, but different versions.
  const id = `${idOf(fact)} ${version}`
  return { ...createFact({ name: namespace, isHashed }, { kind: 'changed', version }), sequence, id }
}
