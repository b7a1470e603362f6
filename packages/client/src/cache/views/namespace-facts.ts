// A view with `namespaceSelector` shows an object only if its Namespace matches. If the Namespace has just been
// labelled, the Namespace watch may not show that yet. A read could then miss an object that the session has already
// seen.
//
// To prevent that, this file marks the Namespace of each such object as possibly changed. The read then checks that
// Namespace, which needs no request if the store already holds it.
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
} from '../../facts/facts.ts'
import { type Judge, mayApply } from '../freshness/judge.ts'
import type { Selector } from '../freshness/selector.ts'
import { subjectOf } from '../store/object-key.ts'

interface Context {
  /** The objects that will be read. */
  readonly scope: Subject
  /** The view's object selector. An object that does not match it is irrelevant, whatever labels its Namespace has. */
  readonly selector: Selector
  /** The running informers of the view's resource. */
  readonly siblings: readonly Judge[]
  /** Whether the watch of the Namespaces has reached a version. */
  hasReached(version: string): boolean
}

/** Takes the objects that a session has seen, and marks their Namespaces as possibly changed, so a read checks them. */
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

/** Expands a fact about a list into facts about the list's objects, as far as those are known. */
function expandListing(fact: Fact, { scope, siblings, hasReached }: Context): Fact[] {
  const { state } = fact
  if (state.kind !== 'listing') return [fact]
  if (state.count === 0) return []
  const id = idOf(fact)
  if (state.items) return [...state.items].map(([key, item]) => ({ ...fact, ...subjectOfKey(key), id, state: item }))
  // The list's items were not recorded, so find the informer that served the list, and use its objects. A list read
  // needs only the objects' namespaces, so it skips this step if `fact` already names the namespace.
  const source = fact.namespace && !scope.name ? undefined : siblings.find(({ history }) => history === state.source)
  if (!source) return [{ ...fact, state: { kind: 'changed', version: state.newest ?? state.version } }]
  // Cap each version at the listing's, because the store may have advanced since the listing was served.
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
  const { namespace, isHashed, sequence, precedes, state } = fact
  // Include the version in the id, because all objects from one listing have the same fact id.
  const id = `${idOf(fact)} ${versionOf(fact)}`
  // Keep `precedes` apart from the version. That bound was learned after `sequence`, so a lookup that covers this fact
  // may be older than the bound. As a version, it would make `mergeFacts` drop the later facts below it.
  const changed = createFact({ name: namespace, isHashed }, { kind: 'changed', version: state.version })
  return { ...changed, sequence, precedes, id }
}
