import { type Clock, monotonicNow } from './clock.ts'

/**
 * A point in time on both the wall clock and the monotonic clock. Neither is enough alone: the wall clock can be set
 * back, and the monotonic clock stops while a laptop sleeps.
 */
export interface Instant {
  readonly wall: number
  readonly monotonic: number
}

export function instantNow(clock: Clock): Instant {
  return { wall: clock.now(), monotonic: monotonicNow(clock) }
}

/**
 * Converts another process's timestamp to an `Instant`. With clock skew, the timestamp can be in the future, and would
 * seem fresh for too long. A timestamp 5 s in the future therefore counts as 5 s old.
 */
export function instantAt(wall: number, now: Instant): Instant {
  return { wall, monotonic: now.monotonic - Math.abs(now.wall - wall) }
}

/** Milliseconds between two instants, by whichever clock has advanced more. */
export function elapsedMs(from: Instant, to: Instant): number {
  return Math.max(to.wall - from.wall, to.monotonic - from.monotonic)
}

export function laterOf(a: Instant | undefined, b: Instant | undefined): Instant | undefined {
  return !a || (b && b.monotonic > a.monotonic) ? b : a
}
