import type { RequestOptions, ResolvedOptions } from './options.ts'
import { type RequestInfo, isObjectRead, isTrue, withResourceVersion } from '../protocol/request-path.ts'

/** How one try is sent. */
export interface Plan {
  readonly url: string
  /** The resource version it carries; `''` for none. */
  readonly resourceVersion: string
  /** The same where it is the session that asks for it. */
  readonly pin?: string | undefined
}

/**
 * Puts what a read needs on it, or takes the caller's resource version off, where that is ours to do.
 *
 * @param needed what `Knowledge` says that the read must reflect
 */
export function planRead(
  request: RequestInfo,
  url: string,
  { pin, rv0, plainReads, unpinned }: Pick<ResolvedOptions, 'plainReads' | 'rv0' | 'unpinned'> & RequestOptions,
  needed: string | undefined,
): Plan {
  const { verb, query } = request
  const given = query.get('resourceVersion') ?? ''
  const match = query.get('resourceVersionMatch')
  const isFree = given ? given === '0' && match !== 'Exact' && rv0 === 'pin' : !match && plainReads === 'pin'
  // A pin on a plain watch would swallow the initial events it promises.
  const isPinnable = verb === 'watch' ? given && isTrue(query.get('sendInitialEvents')) : isObjectRead(request)
  const isOurs = pin !== false && isFree && isPinnable
  const resourceVersion = isOurs ? (needed ?? (unpinned === 'any' ? '0' : given)) : given
  if (resourceVersion === given) return { url, resourceVersion }
  // With a limit, a resource version alone would mean exactly that one; initial events need a match in any case.
  const hasMatch = verb === 'watch' || (verb === 'list' && resourceVersion > '0')
  url = withResourceVersion(url, resourceVersion, hasMatch ? 'NotOlderThan' : '')
  return { url, resourceVersion, pin: resourceVersion || undefined }
}
