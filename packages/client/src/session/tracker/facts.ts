// A fact is something that a session has learned and that cached reads must reflect. See docs/internals/freshness.md.
import { digest } from '../../lib/digest.ts'
import { nextSequence } from '../../lib/sequence.ts'
import { isNewer, isOlder, newerOf } from '../../protocol/resource-version.ts'
import type { Attributes } from './attributes.ts'

/** An object or, without a name, a collection. A collection without a namespace spans all namespaces. */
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

/** A uid was deleted or, without one, a request returned 404. Neither response has the version of the deletion. */
export interface GoneState {
  readonly kind: 'gone'
  readonly version?: undefined
  readonly uid?: string | undefined
  /** Any version that the deleted object had. */
  readonly lastVersion?: string | undefined
  /** An object of this name that existed before the request that returned 404. */
  readonly staleUid?: string | undefined
}

/** The subject may have changed in any way, at `version` or earlier if that is known. */
export interface ChangedState {
  readonly kind: 'changed'
  readonly version?: string | undefined
  /** For a collection: only its members with these fingerprints may have changed. See {@link fingerprintOf}. */
  readonly fingerprints?: readonly string[] | undefined
  /** All that matters is whether a selection has gained the subject. */
  readonly isAddition?: boolean | undefined
}

/** A list, or a cached read, showed which objects matched its selectors at `version`. */
export interface ListingState {
  readonly kind: 'listing'
  readonly version: string
  /** Equal for equal selectors, and empty without any. */
  readonly selectorId: string
  readonly selectors?: Selectors | undefined
  /** By `namespace/name`. Without them, `count` and `newest` summarize the listing. */
  readonly items?: ReadonlyMap<string, ObjectState> | undefined
  readonly count?: number | undefined
  /** The version of the newest change that was shown. Every watch with the same selectors reaches it. */
  readonly newest?: string | undefined
  /** A page covers only the keys above `after`, up to and including `until`. */
  readonly page?: { readonly after: string; readonly until: string | undefined } | undefined
  /** The history of the view that showed it. */
  readonly source?: object | undefined
}

export type State = ObjectState | GoneState | ChangedState | ListingState

export const CHANGED: ChangedState = { kind: 'changed' }

/** How a fact was learned. */
export interface Provenance {
  /** The sequence number of a consistent request. The state is no older than the server's at that moment. */
  readonly sentAt?: number | undefined
  /** It comes from a write or a token. */
  readonly isWrite?: boolean | undefined
}

export interface Fact<S extends State = State> extends Subject, Provenance {
  readonly state: S
  /** When it was learned. */
  readonly sequence: number
  /**
   * For a state without a version: the version of the session's next create or conditional update in the same resource,
   * which therefore covers it. Without this bound, each token that summarizes a delete would cost a request.
   */
  precedes?: string | undefined
  /** It only repeats an imported pin, so a token need not spell it out. */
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

/** The key in the form in which a token carries it. */
export function hashedKeyOf({ namespace, name, isHashed }: Subject): string {
  return keyOf(isHashed ? { namespace, name } : { namespace: digest(namespace), name: digest(name) })
}

/** Characters of a fingerprint: 12 bits. A collision only costs a request. */
export const FINGERPRINT_LENGTH = 2

/**
 * A short hash of the member of `collection` that contains `subject`. The members are namespaces if the collection spans
 * several, and objects otherwise. Returns `''` for the whole collection.
 */
export function fingerprintOf({ namespace, name, isHashed }: Subject, collection: Subject): string {
  const member = (!collection.namespace && namespace) || name
  return (isHashed ? member : digest(member)).slice(0, FINGERPRINT_LENGTH)
}

/** A store that has reached this version reflects the fact. */
export function versionOf(fact: Fact): string | undefined {
  return fact.state.version ?? fact.precedes
}

/**
 * A process remembers which ids it has checked with the server. They are random, so that a forged token cannot have
 * another caller's future id checked too early.
 */
export function idOf(fact: Fact): string {
  return (fact.id ??= digest([fact.sequence, crypto.getRandomValues(new Uint32Array(2))].join()))
}

export function selectorIdOf({ labelSelector = '', fieldSelector = '', shardSelector }: Selectors): string {
  if (shardSelector) return digest(`${labelSelector} ${fieldSelector} ${shardSelector}`)
  // Tokens of earlier releases have these ids.
  return labelSelector || fieldSelector ? digest(`${labelSelector} ${fieldSelector}`) : ''
}

/** Reduces a listing to its summary. */
export function withoutItems(fact: Fact): Fact {
  return fact.state.kind === 'listing' ? { ...fact, state: { ...fact.state, items: undefined } } : fact
}

/** Facts are merged only within one slot: an object, or a collection with its selectors. */
export function slotOf(fact: Fact): string {
  const { state } = fact
  const listing = state.kind === 'listing' && !fact.name ? `?${state.selectorId}${state.page?.after ?? ''}` : ''
  return `${fact.isHashed ? '#' : ''}${keyOf(fact)}${listing}`
}

const MAX_FACTS_PER_SLOT = 8

/** Adds a fact to those of its slot. Returns the same array if the fact adds nothing. */
export function mergeFact(facts: readonly Fact[], added: Fact): readonly Fact[] {
  // A consistent response also replaces earlier uncertainty, even if its version is not new.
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

/** Replaces facts with at most two that cover them all: one for those with a version, and one for the others. */
export function foldFacts(facts: readonly Fact[], fold: (group: readonly Fact[]) => Fact = foldGroup): Fact[] {
  const groups = [facts.filter((fact) => versionOf(fact)), facts.filter((fact) => !versionOf(fact))]
  return groups.filter((group) => group.length > 0).map(fold)
}

/** Replaces facts with one that covers them all. Either all of them have a version, or none. */
export function foldGroup(facts: readonly Fact[]): Fact {
  const { namespace, name, isHashed } = facts[0]!
  const isOneNamespace = facts.every((fact) => fact.namespace === namespace && fact.isHashed === isHashed)
  const isOneObject = isOneNamespace && facts.every((fact) => fact.name === name)
  const version = facts.map(versionOf).reduce(newerOf, undefined)
  return {
    ...createFact(isOneNamespace ? { namespace, name: isOneObject ? name : '', isHashed } : {}, {
      ...CHANGED,
      version,
    }),
    sequence: facts.reduce((latest, fact) => Math.max(latest, fact.sequence), 0),
    isWrite: facts.some((fact) => fact.isWrite),
    // The same facts always fold into the same id, so that an unchanged session returns an unchanged token.
    id: facts.every((fact) => fact.id) ? digest([version, facts.map(idOf)].join()) : undefined,
  }
}

/** Whether every store that reflects `a` reflects `b`, and `a` needs no request that `b` would not. */
function implies(a: Fact, b: Fact): boolean {
  if (a.id !== undefined && a.id === b.id) return true
  if ((a.state as ChangedState).fingerprints) return false
  // waitForSession() covers every write, but only the reads that a watch can decide.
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

/** An object that has left the selection is missing from the later listing, but its version still binds other views. */
function includesListing(a: ListingState, b: ListingState): boolean {
  if (!isLaterListing(a, b) || (b.items && !a.items)) return false
  if (!a.items) return !isNewer(b.newest, a.newest)
  return !a.selectorId || (b.items ? [...b.items.keys()].every((key) => a.items!.has(key)) : false)
}

function isLaterListing(a: ListingState, b: ListingState): boolean {
  return a.selectorId === b.selectorId && a.page?.until === b.page?.until && !isOlder(a.version, b.version)
}

/** One fact that covers two of which neither implies the other, if there is one. */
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
