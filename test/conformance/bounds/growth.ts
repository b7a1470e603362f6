/** What something of some size cost. */
export interface Measured {
  readonly bytes: number
  readonly ms: number
}

/** From this power of the size on, cost grows faster than what is sent; below it is noise. */
const FASTER = 1.25

/**
 * What it would cost at another size: as much more as it grew between the two that were measured, by their difference
 * or, where that grows too, by its power.
 */
export function projected(before: Measured, last: Measured, bytes: number): number {
  const perByte = Math.max(0, (last.ms - before.ms) / (last.bytes - before.bytes))
  const steady = last.ms + perByte * (bytes - last.bytes)
  const power = Math.log(last.ms / Math.max(before.ms, 1)) / Math.log(last.bytes / before.bytes)
  return power > FASTER ? Math.max(steady, last.ms * (bytes / last.bytes) ** power) : steady
}
