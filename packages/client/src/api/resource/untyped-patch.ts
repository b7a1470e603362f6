import { jsonOf } from '../../lib/platform.ts'
import { isRecord } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isBuiltInGroup } from '../explain/unknown-resource.ts'
import { MERGED_LISTS } from '../types/plurals.generated.ts'
import { groupOf } from './object-type.ts'

/**
 * Throws if the result of a patch depends on its missing type. The default merge patch replaces a list such as
 * `containers`, whereas `kubectl patch` merges its items. Either guess could lose data.
 */
export function checkUntypedPatch(resource: { readonly apiVersion: string }, patch: unknown): void {
  const body = typeof patch === 'string' ? jsonOf(patch) : patch
  if (!isRecord(body)) return
  const { metadata } = body as KubeObject
  // Each map of the patch, with the key that holds it. A Map visits the entries that the loop adds, but no cycle.
  const maps = new Map<object, string>([[body, '']])
  for (const [map, parent] of maps) {
    // With a resourceVersion, the caller has read the finalizers and owners that the patch replaces.
    if (map === metadata && metadata.resourceVersion) continue
    for (const [key, value] of Object.entries(map) as [string, unknown][]) {
      if (isRecord(value)) maps.set(value, key)
      if (!Array.isArray(value) || value.length === 0 || !MERGED_LISTS.split(' ').includes(`${parent}.${key}`)) continue
      // Custom resources do not support strategic merge patches.
      if (!isBuiltInGroup(groupOf(resource) ?? '')) return
      throw new TypeError(
        `patch: a patch that sets the list "${key}" needs a type. Pass 'strategic' to merge its items, or 'merge' to replace the list, which erases the items and fields that the patch omits`,
      )
    }
  }
}
