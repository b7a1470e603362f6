// The record of a run. The worker sends it to the page in updates.

/** The two sides of an experiment: without and with a session. */
export const SIDES = ['plain', 'session'] as const
export type Side = (typeof SIDES)[number]

/** A recorded request. Times are in milliseconds since the start of the run. */
export interface SentRequest {
  readonly kind: 'sent'
  readonly at: number
  readonly method: string
  /** The path relative to the side's namespace. */
  readonly path: string
  /** Whether the request went to the second API server. */
  readonly isReplica: boolean
  end?: number
  status?: number
  /** Whether the response lacked an earlier write. */
  isStale?: boolean
  /** The response's `Server-Timing` header. */
  served?: string
}

/** A line of output, such as a `console.log` message or a thrown error, or a timed control. */
export interface OutputLine {
  readonly kind: 'said' | 'control'
  readonly at: number
  readonly text: string
  readonly isError: boolean
}

export type TranscriptEvent = SentRequest | OutputLine

/** One side's requests and output, in order. */
export interface Transcript {
  readonly events: TranscriptEvent[]
  /** The page's `performance.now()` when the code started. */
  start?: number
  /** When the code finished, in milliseconds since `start`. */
  end?: number
}

export type Transcripts = Readonly<Record<Side, Transcript>>

/** A message from the worker. `event` adds or replaces the event at `index`, and `finished` ends the whole run. */
export type Update =
  | { readonly kind: 'started'; readonly side: Side }
  | { readonly kind: 'event'; readonly side: Side; readonly index: number; readonly event: TranscriptEvent }
  | { readonly kind: 'ended'; readonly side: Side; readonly at: number }
  | { readonly kind: 'finished'; readonly problem?: string }
