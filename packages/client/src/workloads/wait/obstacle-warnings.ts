// The words of the warnings about a wait that makes no progress.
import type { KubeObject } from '../../protocol/kube-types.ts'
import { permissionRemedy } from '../status/cause/judge.ts'
import type { TrackedObject } from './tracked-object.ts'

export function blockedWarning<T extends KubeObject>({ diagnosis, obstacle }: TrackedObject<T>): string {
  return `${diagnosis.subject} is blocked, and the wait continues. ${obstacle.cause}`
}

/** @param forbidden the resources that the search could not list */
export function pendingWarning<T extends KubeObject>(
  { diagnosis, obstacle }: TrackedObject<T>,
  forbidden: Set<string> | undefined,
): string {
  const problem = `${diagnosis.subject} is still pending after ten minutes (${diagnosis.state ?? 'no response yet'})`
  const cause = obstacle.cause || (forbidden && permissionRemedy(forbidden))
  const remedy = 'Set "timeoutMs" to limit the wait, or pass Infinity to omit this warning'
  return [problem, cause, remedy].filter(Boolean).join('. ')
}
