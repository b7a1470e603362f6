import type { KubeObject } from '@freshread/core'
import { fitsInto } from '@freshread/core/apiserver'

/** An object of up to this many bytes counts as small. Any operation on such an object takes less than 100 ms. */
const SMALL_BYTES: number = 64 * 1024

/**
 * Whether an object is small enough to process without delaying other requests. `fitsInto` overestimates the size by
 * counting six bytes per character, so it is given six times `SMALL_BYTES` as its limit.
 */
export function isSmall(object: KubeObject): boolean {
  return fitsInto(6 * SMALL_BYTES, object)
}
