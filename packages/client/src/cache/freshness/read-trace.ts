/**
 * Why a cached read uses the server.
 * - `lookup`: the session knows of a change that no event may confirm, such as a conflict.
 * - `timeout`: the watch did not deliver a change within `waitMs`.
 * - `stalled`: an earlier read timed out, and the watch has not advanced since.
 * - `loading`: the first load has failed or is slow.
 * - `disconnected`: the watch is down.
 * - `refused`: the server refuses the watch.
 * - `unversioned`: the API has no numeric resource versions.
 */
export type FallbackReason = 'lookup' | 'timeout' | 'stalled' | 'loading' | 'disconnected' | 'refused' | 'unversioned'

/** Receives the course of one read. */
export interface ReadTrace {
  recordWait(waitedMs: number): void
  recordFallback(reason: FallbackReason): void
  finish(): void
}
