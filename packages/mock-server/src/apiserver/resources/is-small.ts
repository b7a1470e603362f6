import type { KubeObject } from '@freshread/core'
import { fitsInto } from '@freshread/core/apiserver'

/** Bytes that anything is done with in less than 100 ms, whatever they are. */
const SMALL_BYTES: number = 64 * 1024

/** Whether nobody waits long for what is done with an object, by a measure that takes each character for six bytes. */
export function isSmall(object: KubeObject): boolean {
  return fitsInto(6 * SMALL_BYTES, object)
}
