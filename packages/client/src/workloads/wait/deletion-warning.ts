// A terminating object keeps its last status. If a program reuses the name, its wait can succeed on the old object.
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isExpiredJob } from '../status/expired-job.ts'
import { conditionOf } from '../status/object-state.ts'

const READINESS = /^(Ready|ContainersReady|Available)$/i
const REMOVAL = /Delet|Terminat|DisruptionTarget/i

/** Warns if the object that a wait has accepted is being deleted. */
export function warnIfDeleting({ client }: Pick<ResourceClient, 'client'>, subject: string, object: KubeObject): void {
  if (!object.metadata?.deletionTimestamp || isExpiredJob(object)) return
  logWarning(
    client.session,
    'deleted object',
    `FreshRead: the wait for ${subject} has succeeded, but that object is being deleted. To reuse its name, call waitForDeletion() before you create it again`,
  )
}

/**
 * Whether the object's deletion may have caused this condition. A caller who waits for such a condition probably
 * expects the deletion, and needs no warning about it.
 */
export function belongsToDeletion(object: KubeObject, type: string, status: string): boolean {
  if (status.toLowerCase() !== 'true' || REMOVAL.test(type)) return true
  const { lastTransitionTime = '' } = Object(conditionOf(object, type)) as { lastTransitionTime?: string }
  const isEarlier = Date.parse(lastTransitionTime) < Number(new Date(object.metadata?.deletionTimestamp ?? ''))
  return !READINESS.test(type) && !isEarlier
}
