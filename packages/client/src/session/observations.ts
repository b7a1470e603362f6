import type { Labels } from '../protocol/label-selector.ts'
import type { Address } from './scope-tree.ts'

/** What a response showed of an object or a collection. */
export type ObservedState =
  /** `labels` is missing if the response did not contain the object's metadata, as with a Scale. */
  | { readonly kind: 'version'; readonly version: string; readonly uid?: unknown; readonly labels?: Labels | undefined }
  /** `version` is any version of the deleted `uid`. A 404 has neither. */
  | { readonly kind: 'gone'; readonly uid?: unknown; readonly version?: string | undefined }
  | { readonly kind: 'unknown' }

export const UNKNOWN: { readonly kind: 'unknown' } = { kind: 'unknown' }

/** A write that was or may have been applied, a response that the application saw, or a cache's own request. */
export type Origin = 'write' | 'read' | 'lookup'

/** Something that a session learned, and that cached reads must reflect. */
export interface Observation {
  /** Either one resource, or every cluster except the named ones. */
  readonly subject: Address | { readonly exceptClusters: ReadonlySet<string> }
  readonly state: ObservedState
  readonly origin: Origin
  /** When the session learned it. */
  readonly sequence: number
  /** When the request was sent, if there was one. */
  readonly sentAt?: number | undefined
  /** The state is no older than the server's at `sentAt`. */
  readonly isConsistent?: boolean | undefined
}

/** Passed to listeners but not retained, because objects can be large. */
export interface ObservationDetails {
  readonly object?: unknown
  /** The cache that made the observation, and therefore already reflects it. */
  readonly source?: object
}

type Listener = (observation: Observation, details: ObservationDetails) => void

let lastSequence = 0

/** Logical time. Sessions share it, so that one request can confirm the observations of several. */
export function nextSequence(): number {
  return ++lastSequence
}

/** A session's recent observations. Its own informers listen to it, and other sessions' caches read it on demand. */
export class ObservationLog {
  readonly listeners: Set<Listener> = new Set()
  readonly #entries: Observation[] = []
  readonly #capacity: number

  constructor(capacity: number) {
    this.#capacity = Math.max(2, capacity)
  }

  record(learned: Omit<Observation, 'sequence'>, details: ObservationDetails = {}): void {
    const observation = { sequence: nextSequence(), ...learned }
    if (this.#entries.push(observation) > this.#capacity) this.#summarizeOlderHalf()
    for (const listener of this.listeners) listener(observation, details)
  }

  since(sequence: number): Observation[] {
    return this.#entries.slice(this.#entries.findLastIndex((entry) => entry.sequence <= sequence) + 1)
  }

  #summarizeOlderHalf(): void {
    const { sequence } = this.#entries.splice(0, Math.ceil(this.#entries.length / 2)).at(-1)!
    this.#entries.unshift({ subject: { exceptClusters: new Set() }, state: UNKNOWN, origin: 'write', sequence })
  }
}
