import type { Status } from '@freshread/core'
import type { JournalEntry } from './journal.ts'

/** The versions that a request found at one moment. */
export interface RequestVersions {
  /** Milliseconds since the epoch. */
  readonly time: number
  /** The storage's revision. Undefined for an external storage, which would have to be asked. */
  readonly storage: number | undefined
  /** The resourceVersion of the resource's watch cache, if a freeze or lag was holding it back. */
  readonly cache: number | undefined
}

/** The facts with which the dashboard explains a request, in addition to its journal entry. */
export interface EntryDetails {
  readonly before: RequestVersions
  /** The versions at the time of the response. Undefined while the request is pending. */
  after?: RequestVersions
  /** True if an injected fault or a schedule replaced the server's response. */
  isInjected?: boolean
  /** True if the client had aborted the request, or closed its side of the connection, before the response. */
  isAbandoned?: boolean
  /** Whether a watch, a followed log or a WebSocket is still open. Undefined for any other response. */
  isOpen?: boolean
  /** True if the server has broken the connection of such a stream. */
  isBroken?: boolean
  /** The Status of the ERROR event that ended a watch. */
  watchError?: Status | undefined
  /** The response's `Retry-After` header. */
  retryAfter?: string | undefined
  /** The id of the earlier request that this one repeats, at the time that its `Retry-After` asked for. */
  readonly retryOf: number | undefined
}

/** A journal entry as a `ServerEvent` reports it. */
export interface ReportedEntry extends JournalEntry {
  readonly details: EntryDetails
}
