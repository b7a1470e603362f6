import type { KubeObject } from '@freshread/core'
import { fitsInto } from '@freshread/core/apiserver'

/** The size limit of a small object. Any operation on an object of this size takes less than 100 ms. */
const SMALL_BYTES: number = 64 * 1024

/**
 * Whether an object is small enough to process without delaying other requests. `fitsInto` counts six bytes per
 * character, so the limit is multiplied by six.
 */
export function isSmall(object: KubeObject): boolean {
  return fitsInto(6 * SMALL_BYTES, object)
}
