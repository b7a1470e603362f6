// Recognizes a write that can only fail, because it requires a version that its object no longer has.
import { jsonOf } from '../../../lib/platform.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { isOlder } from '../../../protocol/resource-version.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { metadataOf, preconditionOf } from '../../../facts/observe-stream.ts'
import type { Call } from '../call.ts'

const VERSION_PATH = '/metadata/resourceVersion'

/**
 * Calls `callback` if a write is outdated now. That happens later if the body must be read first, as with a `Request`.
 *
 * A write with the newest known version never counts. A later write that changes nothing would leave that version in
 * place, so the earlier write could still be applied after it.
 */
export function whenOutdated(
  { request, exchange, address, context }: Call<AdapterResponse>,
  callback: () => void,
): void {
  // An apply can recreate a deleted object, whatever its version.
  if (request.verb !== 'update' && request.verb !== 'patch') return
  const { version, uid } = context.tracker.scopes.resolve(address).target
  // A version without a uid may be a bookmark's or a list's, which can be newer than the object's.
  if (!uid) return
  const check = (body: unknown): void => {
    if (request.verb === 'update' ? isOutdatedUpdate(body, version) : isOutdatedPatch(body, version)) callback()
  }
  const loading = exchange.loadBody?.()
  // The attempt reports an unreadable body.
  if (loading) loading.then(check, () => {})
  else check(exchange.body)
}

function isOutdatedUpdate(body: unknown, seen: string | undefined): boolean {
  // Without a uid, an update can recreate a deleted object too.
  return isOlder(preconditionOf(body), seen) && !!metadataOf(jsonOf(body))?.uid
}

function isOutdatedPatch(body: unknown, seen: string | undefined): boolean {
  const patch = jsonOf(body)
  if (!Array.isArray(patch)) return isOlder(metadataOf(patch)?.resourceVersion, seen)
  // A JSON patch tests or sets the version. Any other operation on it, or on all of `metadata`, could undo that.
  const operations = patch
    .map(fieldsOf)
    .filter(({ path, from }) => [path, from].some((each) => VERSION_PATH.startsWith(String(each))))
  const requiresOlder = operations.every(({ op, value }) => /test|add|replace/.test(String(op)) && isOlder(value, seen))
  return operations.length > 0 && requiresOlder
}
