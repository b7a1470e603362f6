import type { CallLimits } from '../../lib/deadline.ts'
import { withDefaultTimeout } from '../transport/default-timeout.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'

const MAX_EXPLANATION_MS = 5000

/**
 * The options of a request that only explains an error. The caller is waiting for that error, so the request is brief and
 * does not wait to retry. If it fails for any reason, the original error must be thrown.
 */
export function explanationLimits(client: KubeSender, limits: CallLimits): CallOptions {
  const { signal, timeoutMs = Infinity } = withDefaultTimeout(client, limits)
  return { signal, timeoutMs: Math.min(timeoutMs, MAX_EXPLANATION_MS), maxWaitMs: 0 }
}
