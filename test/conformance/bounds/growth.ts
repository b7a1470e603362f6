/** The time that a request of a given size took. */
export interface Measured {
  readonly bytes: number
  readonly ms: number
}

/** Growth counts as superlinear if its exponent exceeds this value. A smaller excess over 1 is measurement noise. */
const SUPERLINEAR_EXPONENT = 1.25

/**
 * Extrapolates the cost at size `bytes` from two measurements. The estimate is linear, or follows a power law if the
 * measured growth is superlinear.
 */
export function projected(before: Measured, last: Measured, bytes: number): number {
  const perByte = Math.max(0, (last.ms - before.ms) / (last.bytes - before.bytes))
  const steady = last.ms + perByte * (bytes - last.bytes)
  const power = Math.log(last.ms / Math.max(before.ms, 1)) / Math.log(last.bytes / before.bytes)
  return power > SUPERLINEAR_EXPONENT ? Math.max(steady, last.ms * (bytes / last.bytes) ** power) : steady
}
