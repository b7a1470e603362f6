import type { Reason } from '../../retry/policy.ts'
import type { AdapterResponse } from '../../exchange.ts'
import type { ListLine } from '../../pin/list-line.ts'
import type { Pin } from '../../pin/pin.ts'
import type { Call, CallResult } from '../call.ts'
import type { ConsistentRetry } from './consistent-retry.ts'
import type { AttemptRequest } from '../../pin/read-planner.ts'

/** The failure of a shared read, after which one of its followers starts over. */
export interface EarlierFailure {
  readonly reason: Reason
  /** When its Retry-After ends, as monotonic time. */
  readonly retryAt: number
}

/** `ReadCall` as its helpers see it, declared here to avoid an import cycle. Only `SharedReads` sets its members. */
export interface Read<A extends AdapterResponse> extends Call<A> {
  readonly pin: Pin
  readonly consistentRetry: ConsistentRetry<A>
  /** The attempt in flight; `undefined` while the read waits to be sent. */
  readonly inFlight: AttemptRequest | undefined
  /** The read whose request this one has joined. */
  leader: Read<A> | undefined
  /** Replaces the caller's signal once other callers depend on the request. */
  sharedSignal: AbortSignal | undefined
  earlierFailure: EarlierFailure | undefined
  /** The line that this list's latest attempt has passed. */
  readonly line: ListLine | undefined
  /** Sends this read's own attempts. */
  runAttempts(): Promise<CallResult<A>>
}
