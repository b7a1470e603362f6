import { monotonicNow } from '../../lib/clock.ts'
import type { CallLimits } from '../../lib/deadline.ts'
import { SINGLE_ATTEMPT } from '../../session/options.ts'
import { withDefaultTimeout } from '../transport/default-timeout.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'

const MAX_EXPLANATION_MS = 5000

/** When the first request to explain each error was sent. */
const startTimes = new WeakMap<object, number>()

/** Returns the time left for requests that explain `error`. All such requests for one error share a time limit. */
export function explanationMs(client: KubeSender, error: object): number {
  const now = monotonicNow(client.session.options.clock)
  if (!startTimes.has(error)) startTimes.set(error, now)
  return Math.max(0, startTimes.get(error)! + MAX_EXPLANATION_MS - now)
}

/**
 * The options of a request that only explains an error. The caller is waiting for that error, so the request is brief and
 * does not wait to retry. If it fails for any reason, the original error must be thrown.
 */
export function explanationLimits(client: KubeSender, limits: CallLimits, error: object = {}): CallOptions {
  const { signal, timeoutMs = Infinity } = withDefaultTimeout(client, limits)
  return { ...SINGLE_ATTEMPT, signal, timeoutMs: Math.min(timeoutMs, explanationMs(client, error)) }
}
