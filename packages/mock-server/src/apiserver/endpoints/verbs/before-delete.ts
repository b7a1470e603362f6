import type { KubeObject } from '@freshread/core'
import { isInteger, newConflict, newInternalError, setOwn } from '@freshread/core/apiserver'
import { formatTime } from '../../../lib/format-time.ts'
import type { DeleteOptions } from './delete-options.ts'
import type { RequestScope } from '../../request/scope.ts'

/** How an object is to be deleted. */
export interface DeletionPlan {
  /** Whether the deletion is graceful: the object stays, with a new deletionTimestamp, until a later delete removes it. */
  readonly graceful: boolean
  /** Whether a graceful deletion is already in progress, and this request does not shorten it. */
  readonly pending: boolean
}

const IMMEDIATE: DeletionPlan = { graceful: false, pending: false }

/**
 * Prepares the deletion of an object (`pkg/registry/rest/delete.go: BeforeDelete`). It may change the deletion fields
 * and generation of `object`, and sets the grace period in `options`. Throws a 409 if a precondition fails.
 */
export function beforeDelete(scope: RequestScope, object: KubeObject, options: DeleteOptions): DeletionPlan {
  const { resource, host } = scope
  const meta = object.metadata
  checkPreconditions(scope, object, options)
  if (options.gracePeriodSeconds !== undefined && options.gracePeriodSeconds < 0) options.gracePeriodSeconds = 1
  if (meta.deletionGracePeriodSeconds !== undefined && meta.deletionGracePeriodSeconds < 0)
    meta.deletionGracePeriodSeconds = 1

  const check = resource.strategy.checkGracefulDelete
  if (check === undefined) return IMMEDIATE
  if (meta.deletionTimestamp != null) return shorten(scope, object, options)

  const { gracePeriodSeconds } = check(object, options.gracePeriodSeconds)
  if (!isInteger(gracePeriodSeconds)) throw newInternalError('options.GracePeriodSeconds should not be nil')
  options.gracePeriodSeconds = gracePeriodSeconds
  meta.deletionTimestamp = formatTime(host.clock.now() + durationMs(gracePeriodSeconds))
  setOwn(meta, 'deletionGracePeriodSeconds', gracePeriodSeconds)
  if ((meta.generation ?? 0) > 0) meta.generation = meta.generation! + 1
  return { graceful: true, pending: false }
}

/** Converts seconds to milliseconds. Large values overflow, like the int64 nanoseconds of Go's `time.Duration`. */
function durationMs(seconds: number | bigint): number {
  return Number(BigInt.asIntN(64, BigInt(seconds) * 1_000_000_000n) / 1_000_000n)
}

/** Handles an object that is already terminating, whose grace period can only be shortened. */
function shorten(scope: RequestScope, object: KubeObject, options: DeleteOptions): DeletionPlan {
  const meta = object.metadata
  const current = meta.deletionGracePeriodSeconds ?? 0
  if (current === 0) return IMMEDIATE
  if (options.gracePeriodSeconds === undefined) {
    options.gracePeriodSeconds = current
    return { graceful: false, pending: true }
  }
  let period = options.gracePeriodSeconds
  if (period >= current) return { graceful: false, pending: true }
  const now = scope.host.clock.now()
  let at = Date.parse(meta.deletionTimestamp!) + durationMs(period) - durationMs(current)
  if (at < now) {
    at = now
    // The shortened grace period has already elapsed. Set it to 1 second rather than 0, because 0 means a forced,
    // immediate deletion. Keep 0 only if the client requested it.
    if (period !== 0) period = 1
  }
  meta.deletionTimestamp = formatTime(at)
  setOwn(meta, 'deletionGracePeriodSeconds', period)
  return { graceful: true, pending: false }
}

/** Throws a 409 if the object fails the deletion's UID or resourceVersion precondition. */
export function checkPreconditions(
  scope: RequestScope,
  object: KubeObject,
  { preconditions }: Pick<DeleteOptions, 'preconditions'>,
): void {
  if (preconditions === undefined) return
  const { uid = '', resourceVersion = '', name = '' } = object.metadata
  // Upstream's Conflict error names the kind (`Pod`) here instead of the resource (`pods`).
  const gr = { group: scope.resource.group, resource: scope.resource.kind }
  if (preconditions.uid !== undefined && preconditions.uid !== uid) {
    throw newConflict(
      gr,
      name,
      `the UID in the precondition (${preconditions.uid}) does not match the UID in record (${uid}). The object might have been deleted and then recreated`,
    )
  }
  if (preconditions.resourceVersion !== undefined && preconditions.resourceVersion !== resourceVersion) {
    throw newConflict(
      gr,
      name,
      `the ResourceVersion in the precondition (${preconditions.resourceVersion}) does not match the ResourceVersion in record (${resourceVersion}). The object might have been modified`,
    )
  }
}
