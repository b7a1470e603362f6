// A fact is something that a session has learned and that reads from views must reflect.
// See design/internals/view-reads.md.
import { digest } from '../lib/digest.ts'
import { nextSequence } from '../lib/sequence.ts'
import { isNewer, isOlder, newerOf } from '../protocol/resource-version.ts'
import type { Attributes } from './attributes.ts'

/** The object that a fact is about, or a collection if `name` is empty. An empty `namespace` means all namespaces. */
export interface Subject {
  readonly namespace: string
  readonly name: string
  /** The namespace, name, uid and attributes are hashes from a token. */
  readonly isHashed?: boolean | undefined
}

export interface Selectors {
  readonly labelSelector?: string | undefined
  readonly fieldSelector?: string | undefined
  readonly shardSelector?: string | undefined
}

/** The object had this version. */
export interface ObjectState {
  readonly kind: 'object'
  readonly version: string
  readonly uid?: string | undefined
  /** Missing if the response did not contain the object's labels, as with a Scale. */
  readonly attributes?: Attributes | undefined
}

/** The object with `uid` was deleted. If `uid` is absent, a request returned 404. The deletion's version is unknown. */
export interface GoneState {
  readonly kind: 'gone'
  readonly version?: undefined
  readonly uid?: string | undefined
  /** Any version that the deleted object had. */
  readonly lastVersion?: string | undefined
  /** For a 404: the uid that an object of this name had before the request was sent. */
  readonly staleUid?: string | undefined
}

/** The object or collection may have changed in any way. If `version` is set, the change is no newer than that. */
export interface ChangedState {
  readonly kind: 'changed'
  readonly version?: string | undefined
  /** For a collection: only its members with these fingerprints may have changed. See {@link fingerprintOf}. */
  readonly fingerprints?: readonly string[] | undefined
  /** Only the addition of the object matters. If a store already contains the object, the store is fresh enough. */
  readonly isAddition?: boolean | undefined
}

/** A list, or a read from a view, showed which objects matched its selectors at `version`. */
export interface ListingState {
  readonly kind: 'listing'
  readonly version: string
  /** A hash of the selectors, or an empty string if there are none. */
  readonly selectorId: string
  readonly selectors?: Selectors | undefined
  /** The listed objects, by `namespace/name`. If absent, `count` and `newest` summarize the listing. */
  readonly items?: ReadonlyMap<string, ObjectState> | undefined
  readonly count?: number | undefined
  /** The version of the newest change in the listing. Every watch with the same selectors reaches this version. */
  readonly newest?: string | undefined
  /** A page covers only the keys above `after`, up to and including `until`. */
  readonly page?: { readonly after: string; readonly until: string | undefined } | undefined
  /** For a read from a view, that view's history object. */
  readonly source?: object | undefined
}

export type State = ObjectState | GoneState | ChangedState | ListingState

export const CHANGED: ChangedState = { kind: 'changed' }

/** How a fact was learned. */
export interface Provenance {
  /** The sequence number at which the request was sent, if it was consistent. The fact is at least that fresh. */
  readonly sentAt?: number | undefined
  /** The fact comes from a write or a token. */
  readonly isWrite?: boolean | undefined
}

export interface Fact<S extends State = State> extends Subject, Provenance {
  readonly state: S
  /** The sequence number at which the session learned the fact. */
  readonly sequence: number
  /**
   * An upper bound for the version of a change, such as a delete, whose exact version is unknown. It is the version of
   * the session's next create or conditional update in the same resource.
   *
   * A store that has reached this bound must reflect the change. That saves a request if a token has only a summary of
   * the change.
   */
  precedes?: string | undefined
  /** The fact only repeats an imported pin, so a token can omit it. */
  readonly isPin?: boolean | undefined
  /** Identifies the fact across tokens. See {@link idOf}. */
  id?: string | undefined
}

export function createFact<S extends State>(
  { namespace = '', name = '', isHashed }: { readonly [Key in keyof Subject]?: Subject[Key] | undefined },
  state: S,
  { sentAt, isWrite }: Provenance = {},
): Fact<S> {
  const sequence = nextSequence()
  return { namespace, name, isHashed, state, sequence, sentAt, isWrite, precedes: undefined, id: undefined }
}

/** `namespace/name`, as in a store. */
export function keyOf({ namespace, name }: Subject): string {
  return `${namespace}/${name}`
}

export function subjectOfKey(key: string): Subject {
  const [namespace = '', name = ''] = key.split('/')
  return { namespace, name }
}

/** Returns `namespace/name` with both parts hashed, as in a token. */
export function hashedKeyOf({ namespace, name, isHashed }: Subject): string {
  return keyOf(isHashed ? { namespace, name } : { namespace: digest(namespace), name: digest(name) })
}

/** The length of a fingerprint, in characters (12 bits). A collision only costs an extra request. */
export const FINGERPRINT_LENGTH = 2

/**
 * Returns a short hash that locates `subject` within `collection`. It hashes the subject's namespace if the collection
 * spans all namespaces, and otherwise its name. Returns `''` if the subject is the whole collection.
 */
export function fingerprintOf({ namespace, name, isHashed }: Subject, collection: Subject): string {
  const member = (!collection.namespace && namespace) || name
  return (isHashed ? member : digest(member)).slice(0, FINGERPRINT_LENGTH)
}

/** Returns the version that a store must reach to be sure to reflect the fact, or `undefined` if it is unknown. */
export function versionOf(fact: Fact): string | undefined {
  return fact.state.version ?? fact.precedes
}

/**
 * Returns the fact's id, which is created on first use. Ids must be unpredictable, because a process checks each id
 * with the server only once. A forged token with a guessed id could otherwise suppress another caller's check.
 */
export function idOf(fact: Fact): string {
  return (fact.id ??= digest([fact.sequence, crypto.getRandomValues(new Uint32Array(2))].join()))
}

export function selectorIdOf({ labelSelector = '', fieldSelector = '', shardSelector }: Selectors): string {
  if (shardSelector) return digest(`${labelSelector} ${fieldSelector} ${shardSelector}`)
  // Keep this format, because the tokens of earlier releases contain ids that were computed this way.
  return labelSelector || fieldSelector ? digest(`${labelSelector} ${fieldSelector}`) : ''
}

/** Reduces a listing to its summary. */
export function withoutItems(fact: Fact): Fact {
  return fact.state.kind === 'listing' ? { ...fact, state: { ...fact.state, items: undefined } } : fact
}

/** Returns the key under which facts are merged. A slot is one object, or one collection with its selectors. */
export function slotOf(fact: Fact): string {
  const { state } = fact
  const listing = state.kind === 'listing' && !fact.name ? `?${state.selectorId}${state.page?.after ?? ''}` : ''
  return `${fact.isHashed ? '#' : ''}${keyOf(fact)}${listing}`
}

const MAX_FACTS_PER_SLOT = 8

/** Merges a fact into the existing facts of its slot. Returns the same array if the fact adds nothing. */
export function mergeFact(facts: readonly Fact[], added: Fact): readonly Fact[] {
  // Skip a fact that an existing fact implies, unless it comes from a consistent response (`sentAt` is set). Such a
  // fact is still useful, because it can replace earlier facts that have no version.
  if (facts.some((fact) => fact === added || (added.sentAt === undefined && implies(fact, added)))) return facts
  const kept: Fact[] = []
  let merged = added
  for (const fact of facts) {
    const combined = implies(merged, fact) ? merged : combine(merged, fact)
    if (combined) merged = combined
    else kept.push(fact)
  }
  return kept.length < MAX_FACTS_PER_SLOT ? [...kept, merged] : [...foldFacts(kept), merged]
}

/** Merges the facts of each slot, in the order in which they were learned. */
export function mergeFacts(facts: readonly Fact[]): Fact[] {
  const slots = new Map<string, readonly Fact[]>()
  for (const fact of facts.toSorted((a, b) => a.sequence - b.sequence)) {
    slots.set(slotOf(fact), mergeFact(slots.get(slotOf(fact)) ?? [], fact))
  }
  return [...slots.values()].flat()
}

/** Reduces facts to at most two summaries: one of the facts that have a version, and one of the rest. */
export function foldFacts(facts: readonly Fact[], fold: (group: readonly Fact[]) => Fact = foldGroup): Fact[] {
  const groups = [facts.filter((fact) => versionOf(fact)), facts.filter((fact) => !versionOf(fact))]
  return groups.filter((group) => group.length > 0).map(fold)
}

/** Summarizes facts as a single `changed` fact. Either all of them must have a version, or none. */
export function foldGroup(facts: readonly Fact[]): Fact {
  const { namespace, name, isHashed } = facts[0]!
  const isOneNamespace = facts.every((fact) => fact.namespace === namespace && fact.isHashed === isHashed)
  const isOneObject = isOneNamespace && facts.every((fact) => fact.name === name)
  const version = facts.map(versionOf).reduce(newerOf, undefined)
  // A bound is learned after its fact. As a version, it would make the summary imply facts that were learned later.
  const isBound = facts.every(({ state }) => state.version !== version)
  return {
    ...createFact(isOneNamespace ? { namespace, name: isOneObject ? name : '', isHashed } : {}, {
      ...CHANGED,
      version: isBound ? undefined : version,
    }),
    precedes: isBound ? version : undefined,
    sequence: facts.reduce((latest, fact) => Math.max(latest, fact.sequence), 0),
    isWrite: facts.some((fact) => fact.isWrite),
    // The same facts always fold into the same id, so that an unchanged session returns an unchanged token.
    id: facts.every((fact) => fact.id) ? digest([version, facts.map(idOf)].join()) : undefined,
  }
}

/**
 * Whether fact `a` makes fact `b` redundant. That requires two things: every store that reflects `a` also reflects `b`,
 * and checking `a` instead of `b` costs no extra request.
 */
function implies(a: Fact, b: Fact): boolean {
  if (a.id !== undefined && a.id === b.id) return true
  if ((a.state as ChangedState).fingerprints) return false
  // `waitForSession()` may skip a fact that a watch cannot confirm. If `a` is such a fact, keep `b` in two cases: a
  // watch can confirm `b`, or `b` comes from a write and `a` does not.
  if (!isDecidable(a.state) && (isDecidable(b.state) || (b.isWrite && !a.isWrite))) return false
  if (a.state.kind === 'listing' || b.state.kind === 'listing') {
    return a.state.kind === 'listing' && b.state.kind === 'listing' && includesListing(a.state, b.state)
  }
  if (a.sentAt !== undefined && a.sentAt > b.sequence) return true
  const version = versionOf(b)
  return a.state.version !== undefined && version !== undefined && !isOlder(a.state.version, version)
}

function isDecidable(state: State): boolean {
  return state.kind === 'object' ? state.attributes !== undefined : state.kind === 'gone' && !!state.lastVersion
}

/**
 * Whether list result `a` makes list result `b` redundant. If the lists have a selector, `a` must contain every object
 * in `b`. That is because an object that stopped matching may still exist, and views with other selectors need the
 * version that `b` recorded for it.
 */
function includesListing(a: ListingState, b: ListingState): boolean {
  if (!isLaterListing(a, b) || (b.items && !a.items)) return false
  if (!a.items) return !isNewer(b.newest, a.newest)
  return !a.selectorId || (b.items ? [...b.items.keys()].every((key) => a.items!.has(key)) : false)
}

function isLaterListing(a: ListingState, b: ListingState): boolean {
  return a.selectorId === b.selectorId && a.page?.until === b.page?.until && !isOlder(a.version, b.version)
}

/** Combines two facts, neither of which implies the other. Returns `undefined` if no single fact covers both. */
function combine(a: Fact, b: Fact): Fact | undefined {
  if (a.state.kind === 'changed' && b.state.kind === 'changed' && !versionOf(a) && !versionOf(b))
    return foldGroup([a, b])
  if (a.state.kind !== 'listing' || b.state.kind !== 'listing' || a.state.items || b.state.items) return undefined
  if (!isLaterListing(a.state, b.state)) return undefined
  return {
    ...a,
    isWrite: a.isWrite || b.isWrite,
    state: { ...a.state, newest: newerOf(a.state.newest, b.state.newest) },
  }
}
