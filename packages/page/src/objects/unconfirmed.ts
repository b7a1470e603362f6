// A save whose response was lost may be stored. Its changes would then look like another client's, and a merge would keep
// them even if the user has taken them back.
import type { KubeObject } from '@freshread/client'
import { parseManifests } from '@freshread/client/yaml'
import { copyOf, differingPaths, setValueAt, valueAt } from './fields.ts'

/** Returns `original` with those changes of the `unconfirmed` texts that `current` has. */
export function withStoredChanges(
  original: KubeObject,
  unconfirmed: readonly string[],
  current: KubeObject,
): KubeObject {
  if (unconfirmed.length === 0) return original
  const base = copyOf(original)
  for (const sent of unconfirmed.flatMap((text) => parseManifests(text))) {
    for (const path of differingPaths(original, sent)) {
      const value = valueAt(sent, path)
      if (differingPaths(value, valueAt(current, path)).length === 0) setValueAt(base, path, value)
    }
  }
  return base
}
