import { checkOptionNames, type OptionNames } from '@freshread/core/apiserver'
import type { AuditEvent } from './event.ts'

/** A server's audit log, in kube-apiserver's format. */
export interface AuditLog {
  /** Returns matching events, oldest first. `filter` is a predicate, or an object of field values to match. */
  events(filter?: Partial<AuditEvent> | ((event: AuditEvent) => boolean)): readonly AuditEvent[]
  /** Calls `listener` for each event. Returns a function that unsubscribes. */
  onEvent(listener: (event: AuditEvent) => void): () => void
  /** Removes all events. */
  clear(): void
}

/** The maximum total size of the logged request and response objects, in bytes. Above it, old events are dropped. */
const MAX_BYTES = 64 * 1024 * 1024

const EVENT_FIELDS: OptionNames<AuditEvent> = {
  kind: true,
  apiVersion: true,
  level: true,
  auditID: true,
  stage: true,
  requestURI: true,
  verb: true,
  user: true,
  impersonatedUser: true,
  authenticationMetadata: true,
  sourceIPs: true,
  userAgent: true,
  objectRef: true,
  responseStatus: true,
  requestObject: true,
  responseObject: true,
  requestReceivedTimestamp: true,
  stageTimestamp: true,
  annotations: true,
}

/** An in-memory audit log that keeps only the latest events. */
export class MemoryAuditLog implements AuditLog {
  readonly #limit: number
  readonly #listeners = new Set<(event: AuditEvent) => void>()
  #events: AuditEvent[] = []
  #sizes: number[] = []
  #bytes = 0

  /** @param limit the maximum number of events to keep */
  constructor(limit: number) {
    this.#limit = limit
  }

  /** @param bytes the size of the request and response objects in the event */
  add(event: AuditEvent, bytes = 0): void {
    this.#events.push(event)
    this.#sizes.push(bytes)
    this.#bytes += bytes
    // Let the log grow to twice its limit before trimming it, so that the array is not copied for each new event.
    if (this.#events.length >= this.#limit * 2) this.#drop(this.#events.length - this.#limit)
    while (this.#bytes > MAX_BYTES && this.#events.length > 1) this.#drop(Math.ceil(this.#events.length / 2))
    for (const listener of this.#listeners) listener(event)
  }

  events(filter?: Partial<AuditEvent> | ((event: AuditEvent) => boolean)): readonly AuditEvent[] {
    const kept = this.#events.slice(-this.#limit)
    if (filter === undefined) return kept
    if (typeof filter === 'function') return kept.filter(filter)
    checkOptionNames('audit.events', filter, EVENT_FIELDS)
    const wanted = Object.entries(filter)
    return kept.filter((event) => wanted.every(([name, value]) => event[name as keyof AuditEvent] === value))
  }

  onEvent(listener: (event: AuditEvent) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  clear(): void {
    this.#drop(this.#events.length)
  }

  /** Removes the oldest `count` events. */
  #drop(count: number): void {
    this.#events = this.#events.slice(count)
    for (const bytes of this.#sizes.splice(0, count)) this.#bytes -= bytes
  }
}
