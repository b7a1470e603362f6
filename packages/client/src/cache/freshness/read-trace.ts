/** Why a cached read uses the server. `KubeCacheEvents` explains each reason. */
export type FallbackReason = 'lookup' | 'timeout' | 'stalled' | 'loading' | 'disconnected' | 'refused' | 'unversioned'

/** Receives the course of one read. */
export interface ReadTrace {
  recordWait(waitedMs: number): void
  recordFallback(reason: FallbackReason): void
  finish(): void
}
