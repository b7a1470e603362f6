import { isOlder, newerOf } from '../protocol/resource-version.ts'
import { type ObservedState, type Origin, UNKNOWN } from '../session/observations.ts'
import type { ObjectRef } from './store.ts'

/** An observed state, as it concerns one informer. */
export type RequiredState =
  /** `isSelected` is `undefined` for a collection, and where only the server can apply the selectors. */
  | {
      readonly kind: 'version'
      readonly version: string
      readonly uid?: unknown
      readonly isSelected?: boolean | undefined
    }
  /** `staleUid` was in the store before a request that returned 404, so its deletion will be delivered. */
  | (Extract<ObservedState, { kind: 'gone' }> & { readonly staleUid?: unknown })
  | typeof UNKNOWN

/** Something that a session knows and a store may not reflect yet. */
export interface Requirement {
  /** `undefined` for the whole collection. */
  readonly ref: ObjectRef | undefined
  readonly sequence: number
  state: RequiredState
  origin: Origin
  /** A superseded version that the watch is still going to deliver. */
  dueVersion?: string | undefined
  /** The state comes from a lookup, so another GET would not add to it. */
  isLookedUp?: boolean
  /** How many reads of one object it has sent to the server. */
  getCount?: number
}

/** Beyond this many, requirements of objects are merged into one of the collection. */
export const MAX_REQUIREMENTS = 10_000

/** The requirements of one session on one store, in bounded memory. */
export class Requirements {
  readonly #byKey = new Map<string, Requirement[]>()
  readonly #isMet: (requirement: Requirement) => boolean
  /** At most one for each origin and kind of state. */
  #ofCollection: Requirement[] = []
  #objectCount = 0

  /** @param isMet whether the store reflects a requirement now and in the future */
  constructor(isMet: (requirement: Requirement) => boolean) {
    this.#isMet = isMet
  }

  /** @param currentAt the state is no older than the server's at this sequence number */
  add(added: Requirement, currentAt = 0): void {
    if (!added.ref) return this.#addToCollection(added)
    const { key } = added.ref
    const kept: Requirement[] = []
    let isRedundant = false
    for (const earlier of this.#unmetFor(key)) {
      if (implies(added, earlier, currentAt)) {
        absorb(added, earlier)
        continue
      }
      kept.push(earlier)
      isRedundant ||= !currentAt && implies(earlier, added, 0)
    }
    this.#set(key, isRedundant && added.origin !== 'write' ? kept : [...kept, added])
    if (this.#objectCount > MAX_REQUIREMENTS) this.#shrink()
  }

  /** The unmet requirements that concern one object, or all. Met ones are forgotten. */
  unmet(ref?: ObjectRef): Requirement[] {
    this.#ofCollection = this.#ofCollection.filter((requirement) => !this.#isMet(requirement))
    const unmet = [...this.#ofCollection]
    for (const key of ref ? [ref.key] : this.#byKey.keys()) unmet.push(...this.#unmetFor(key))
    return unmet
  }

  #unmetFor(key: string): Requirement[] {
    const unmet = this.#byKey.get(key)?.filter((requirement) => !this.#isMet(requirement))
    if (unmet) this.#set(key, unmet)
    return unmet ?? []
  }

  #set(key: string, requirements: Requirement[]): void {
    this.#objectCount += requirements.length - (this.#byKey.get(key)?.length ?? 0)
    if (requirements.length > 0) this.#byKey.set(key, requirements)
    else this.#byKey.delete(key)
  }

  #addToCollection({ state, origin, sequence }: Requirement): void {
    const merged: Requirement = { ref: undefined, state: state.kind === 'version' ? state : UNKNOWN, origin, sequence }
    const twin = this.#ofCollection.find((other) => other.origin === origin && other.state.kind === merged.state.kind)
    this.#ofCollection = this.#ofCollection.filter((other) => other !== twin)
    if (!twin || this.#isMet(twin)) return void this.#ofCollection.push(merged)
    const newer = isOlder(versionOf(merged), versionOf(twin)) ? twin : merged
    this.#ofCollection.push({ ...newer, sequence: Math.max(sequence, twin.sequence) })
  }

  #shrink(): void {
    const unmet = this.unmet()
    if (this.#objectCount <= MAX_REQUIREMENTS / 2) return
    for (const requirement of unmet) this.#addToCollection(requirement)
    this.#byKey.clear()
    this.#objectCount = 0
  }
}

/** The store meets the requirement once the watch has reached this version. */
export function versionOf({ state }: Requirement): string | undefined {
  return state.kind === 'version' ? state.version : undefined
}

/** Whether `a` makes `b` unnecessary, without needing a request that `b` would not. */
function implies(a: Requirement, b: Requirement, currentAt: number): boolean {
  const { state } = a
  if (!isDefinite(state) && isDefinite(b.state)) return false
  if (currentAt > b.sequence) return true
  if (b.state.kind === 'unknown' || state.kind === 'unknown') return state.kind === 'unknown' && a.sequence > b.sequence
  if (state.kind === 'gone') return state.uid !== undefined && state.uid === b.state.uid
  return b.state.kind === 'version' && !isOlder(state.version, b.state.version)
}

function isDefinite(state: RequiredState): boolean {
  return state.kind === 'version' ? state.isSelected !== undefined : state.kind === 'gone' && state.uid !== undefined
}

function absorb(survivor: Requirement, { origin, state, dueVersion }: Requirement): void {
  if (origin === 'write') survivor.origin = origin
  const selectedVersion = state.kind === 'version' && state.isSelected ? state.version : undefined
  survivor.dueVersion = [dueVersion, selectedVersion].reduce(newerOf, survivor.dueVersion)
}
