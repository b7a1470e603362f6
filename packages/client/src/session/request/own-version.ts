import { isObjectRead } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import type { Answered } from '../exchange.ts'
import { HAS_OWN_FALLBACK } from '../options.ts'
import type { Read } from './read.ts'

/**
 * Whether a read may use all its time to wait for the caller's resource version or continue token. The session cannot
 * drop those as it drops a pin, so a limit on the attempts only makes the read fail.
 *
 * The caller must have chosen that time, because the cache may never reach the version. With a timeout that the session
 * cannot see, a longer wait could replace the 504 with another error.
 */
export function waitsForOwnVersion({ request, exchange, settings, time, pinning }: Read<Answered>): boolean {
  const { verb, query } = request
  const isLaterPage = verb === 'list' && !!query.get('continue')
  const hasOwnVersion = isLaterPage || (isObjectRead(request) && isComparable(query.get('resourceVersion')))
  if (!hasOwnVersion || pinning.hasHiddenTimeout || HAS_OWN_FALLBACK in settings) return false
  const { timeoutMs, maxWaitMs } = time.initial
  // Only a `KubeClient` has a timeout for one call. An adapter's deadline belongs to a reconcile or a webhook.
  if (timeoutMs < Infinity) return !!exchange.isOutermost
  return maxWaitMs < Infinity && (settings.resilient || settings.hasDefaultMaxWait === false)
}
