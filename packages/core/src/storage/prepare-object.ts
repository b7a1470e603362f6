import { deepEqual } from '../apimachinery/deep-equal.ts'
import type { KubeObject } from '../apimachinery/types.ts'

/**
 * Returns the object without resourceVersion and selfLink, which are not stored
 * (`pkg/storage/api_object_versioner.go: PrepareObjectForStorage`). It copies the object only if necessary.
 */
export function prepareObjectForStorage<T extends KubeObject>(object: T): T {
  const { metadata } = object
  if (!('resourceVersion' in metadata) && !('selfLink' in metadata)) return object
  const { resourceVersion: _rv, selfLink: _selfLink, ...rest } = metadata
  return { ...object, metadata: rest }
}

/** Whether two objects have equal JSON, ignoring key order, resourceVersion and selfLink. */
export function sameStoredForm(a: KubeObject, b: KubeObject): boolean {
  return a === b || deepEqual(prepareObjectForStorage(a), prepareObjectForStorage(b))
}
