// Distinguishes a frozen watch cache from a quiet one, once a watch is silent and storage is ahead of it.
//
// A read at the storage's version is not enough. A healthy cache also returns 504 for it if the server cannot ask etcd for
// its progress, as before Kubernetes 1.31 or with an old etcd. The consistent read of the idle probe tells them apart:
//
// | Cache | Consistent read | Read at the storage's version |
// |---|---|---|
// | Healthy | Quick | Succeeds |
// | Without progress requests, healthy or not | Quick, because it goes to etcd | 504 after three seconds |
// | Frozen | Waits three seconds, and then goes to etcd | 504 after three seconds |
//
// A quick probe therefore ends the check, so a healthy watch sends no further request.
import { KubeError } from '../../api/kube-error.ts'
import { type Clock, monotonicNow } from '../../lib/clock.ts'
import { lastFailureOf } from '../../lib/timeout-error.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isVersionTooLarge } from '../../failures/classify.ts'
import type { ListWatch } from './list-watch.ts'

/** Half of the three seconds for which the server waits for its cache. */
const HALF_WAIT_MS = 1500
/** Allows for the network's jitter when two durations are compared. */
const JITTER_MS = 250

interface IdleProbe {
  /** The storage's version. */
  readonly version: string
  readonly durationMs: number
}

/**
 * Returns the server's 504 if its cache is frozen.
 *
 * @param earlier the error that the previous check found, if the store has not advanced since
 */
export async function frozenCacheError(
  listWatch: ListWatch<KubeObject>,
  probe: IdleProbe,
  earlier: Error | undefined,
  clock: Clock,
  signal: AbortSignal,
): Promise<Error | undefined> {
  if (probe.durationMs < HALF_WAIT_MS) return undefined
  if (earlier) return earlier
  const startedAt = monotonicNow(clock)
  const error = await listWatch.lagError(probe.version, signal)
  if (!error) return undefined
  // A retry or a slow network may have delayed the probe. If it waited for the cache, a repeat takes as long as the 504.
  const failedAt = monotonicNow(clock)
  await listWatch.currentVersion(signal)
  return monotonicNow(clock) - failedAt > failedAt - startedAt - JITTER_MS ? error : undefined
}

/** Returns the response that made a probe fail or time out, if the server waited for its cache and did not go to etcd. */
export function frozenCacheErrorIn(failure: unknown): Error | undefined {
  const error = lastFailureOf(failure) ?? failure
  return error instanceof KubeError && isVersionTooLarge(error.status) ? error : undefined
}
