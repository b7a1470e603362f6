import pRetry from 'p-retry'
import { isNetworkFailure } from '../adapters/network-error.ts'
import { delay, monotonicNow } from '../lib/clock.ts'
import { withDeadline } from '../lib/deadline.ts'
import { clusterKey } from '../protocol/cluster.ts'
import { type Outcome, classify } from '../retry/classify.ts'
import { decide } from '../retry/policy.ts'
import { sessionOptions } from './call-options.ts'
import { KubeError } from './kube-error.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'

const UNPINNED_GET = { verb: 'get', replayable: true, pinned: false, last: false, fallback: 'error' } as const

/**
 * GETs a path such as `/api/v1` under the session's retry policy and budget. The session itself passes these URLs
 * through, because it cannot distinguish them from those of other software.
 */
export function getNonResource<T>(client: KubeSender, path: string, options: CallOptions): Promise<T> {
  const { clock, random, retryBudget, maxWaitMs } = { ...client.session.options, ...sessionOptions(options) }
  const deadline = monotonicNow(clock) + maxWaitMs
  const get = (signal: AbortSignal | undefined): Promise<T> =>
    pRetry(() => client.request<T>({ method: 'GET', path }, { signal }), {
      retries: Infinity,
      minTimeout: 0,
      async shouldRetry({ error, attemptNumber }) {
        const outcome = outcomeOf(error, clock.now())
        const progress = { earlier: attemptNumber - 1, remainingMs: deadline - monotonicNow(clock), random: random() }
        const { action, ms } = decide({ ...UNPINNED_GET, ...progress }, outcome)
        if (action !== 'wait') return false
        if (outcome.hintMs === undefined && !retryBudget.trySpend(clusterKey(client))) return false
        await delay(clock, ms, signal)
        return true
      },
    }).finally(() => signal?.throwIfAborted())
  return withDeadline(clock, options, get, () => `GET ${path}`)
}

function outcomeOf(error: unknown, now: number): Outcome {
  if (!(error instanceof KubeError)) return { kind: isNetworkFailure(error) ? 'unavailable' : 'failed' }
  const { headers = new Headers() } = Object(error.response) as Partial<Response>
  return classify(error.code, headers, error.status, now)
}
