import { storeKey } from '../../src/cache/store/object-key.ts'
import type { KubeObject, ObjectControllerOptions, Reconciler } from '../../src/index.ts'

/** Returns controller options that call `reconcile` with each key, whether its object exists or not. */
export function byKey(
  reconcile: Reconciler<string>,
): Pick<ObjectControllerOptions<KubeObject>, 'reconcile' | 'reconcileMissing'> {
  return { reconcile: (object, context) => reconcile(storeKey(object), context), reconcileMissing: reconcile }
}
