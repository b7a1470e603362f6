import { monotonicNow } from '../../lib/clock.ts'
import type { CallLimits } from '../../lib/deadline.ts'
import { SINGLE_ATTEMPT } from '../../session/internal.ts'
import { withDefaultTimeout } from '../transport/options/default-timeout.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'

const MAX_EXPLANATION_MS = 5000

/** For each error, the time when the client began to send follow-up requests to explain it. */
const startTimes = new WeakMap<object, number>()

/** Returns the time left for requests that explain `error`. All such requests for one error share a time limit. */
export function explanationMs(client: KubeSender, error: object): number {
  const now = monotonicNow(client.session.options.clock)
  return Math.max(0, startTimes.getOrInsert(error, now) + MAX_EXPLANATION_MS - now)
}

/**
 * Returns the options for a follow-up request that only adds detail to an error. The caller is waiting, so the request
 * gets a short timeout and a single attempt. If the request fails, throw the original error.
 */
export function explanationLimits(client: KubeSender, limits: CallLimits, error: object = {}): CallOptions {
  const { signal, timeoutMs = Infinity } = withDefaultTimeout(client, limits)
  return { ...SINGLE_ATTEMPT, signal, timeoutMs: Math.min(timeoutMs, explanationMs(client, error)) }
}
