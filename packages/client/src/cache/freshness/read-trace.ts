/** Why a read from a view uses the server. `KubeCacheEvents` explains each reason. */
export type FallbackReason = 'lookup' | 'timeout' | 'stalled' | 'loading' | 'disconnected' | 'refused' | 'unversioned'

/** Records whether one read from a view waited or went to the server, for statistics and events. */
export interface ReadTrace {
  recordWait(waitedMs: number): void
  recordFallback(reason: FallbackReason): void
  finish(): void
}
