import type { KubeObject } from '@freshread/core'
import { fitsInto } from '@freshread/core/apiserver'

/** Any operation on an object of up to this size takes less than 100 ms. */
const SMALL_BYTES: number = 64 * 1024

/**
 * Whether an object is small enough to process without delaying other requests. The size estimate counts six bytes per
 * character.
 */
export function isSmall(object: KubeObject): boolean {
  return fitsInto(6 * SMALL_BYTES, object)
}
