// An apply removes the fields that its manager has set before and now omits. A body of only metadata and a status is
// usually meant for `status.apply()`, and would erase the spec. It is correct for a kind without a spec, though.
import { rememberDoubt } from '../../failures/write-outcome.ts'
import { childKeys } from '../../lib/field-set.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { applyEntry } from '../apply/managed-fields.ts'
import { isForbidden, isNotFound } from '../kube-error.ts'
import { unsent } from './misplaced-status.ts'

/** The last check of each object's path that has not ended, by session. */
const running = new WeakMap<object, Map<string, Promise<unknown>>>()

/**
 * Resolves unless such an apply would remove a field. Checks of one object resolve in order, as writes are sent.
 *
 * @param stored the read of the object's metadata
 */
export function checkKeepsSpec(
  session: object,
  path: string,
  stored: Promise<KubeObject>,
  fieldManager: string,
): Promise<unknown> {
  const checks = running.getOrInsertComputed(session, () => new Map())
  const check = Promise.all([refuseLoss(stored, fieldManager), checks.get(path)])
  const ended: Promise<unknown> = Promise.allSettled([check, checks.get(path)]).then(
    () => checks.get(path) === ended && checks.delete(path),
  )
  checks.set(path, ended)
  return check
}

async function refuseLoss(stored: Promise<KubeObject>, fieldManager: string): Promise<void> {
  let fields: string[]
  try {
    fields = childKeys(applyEntry(await stored, fieldManager)?.fieldsV1 ?? {}).map((key) => key.slice(2))
  } catch (error) {
    // A role may allow `patch` without `get`.
    if (isNotFound(error) || isForbidden(error)) return
    rememberDoubt(error, false)
    throw error
  }
  const lost = fields.find((field) => field !== 'metadata' && field !== 'status')
  if (!lost) return
  throw unsent(
    `apply: this body has only a status, so it would erase the "${lost}" that the manager "${fieldManager}" has applied. Use status.apply(), or pass the whole object`,
  )
}
