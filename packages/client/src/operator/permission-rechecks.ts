import type { KubeClient } from '../api/kube-client.ts'
import type { KubeError } from '../api/kube-error.ts'
import type { Problem } from '../controller/supervision.ts'
import { delay } from '../lib/clock.ts'
import { withDeadline } from '../lib/deadline.ts'
import { FreshReadSession } from '../session/index.ts'
import { isAllowedAgain, missingPermission } from './refusals.ts'

const RECHECK_MS = 5000

/**
 * Polls each missing permission with an access review until `shutdown`. Once a permission is granted, the watch or
 * reconcile that needed it is retried immediately. Otherwise, a long backoff would keep the operator unready.
 */
export async function pollMissingPermissions(
  kube: KubeClient,
  problems: () => readonly Problem[],
  shutdown: AbortSignal,
): Promise<void> {
  const { clock, warn } = kube.session.options
  const recheck = async ({ cause, retry, fails }: Problem): Promise<void> => {
    if (!retry || !fails.includes('readyz') || !missingPermission(cause)) return
    // A session of its own keeps the review out of the application's events and counters.
    const reviewer = kube.with({ session: new FreshReadSession({ clock, warn, maxWaitMs: 0 }) })
    const limits = { signal: shutdown, timeoutMs: RECHECK_MS }
    if (await withDeadline(clock, limits, (signal) => isAllowedAgain(reviewer, cause as KubeError, signal!))) retry()
  }
  while (!shutdown.aborted) {
    // Ignore a failed access review. The refused request is still retried after its normal backoff.
    for (const problem of problems()) recheck(problem).catch(() => {})
    await delay(clock, RECHECK_MS, shutdown).catch(() => {})
  }
}
