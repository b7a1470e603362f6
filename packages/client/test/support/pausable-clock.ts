import type { Clock } from '../../src/lib/clock.ts'

/** A freeze, such as SIGSTOP, advances both wall and monotonic time. A system sleep advances only wall time. */
type Pause = 'freeze' | 'sleep'

export const PAUSES: readonly Pause[] = ['freeze', 'sleep']

/** Wraps a clock, so that time can pass without a timer firing. */
export function pausableClock(base: Clock): { clock: Required<Clock>; pause: (kind: Pause, ms: number) => void } {
  const pausedMs = { freeze: 0, sleep: 0 }
  return {
    clock: {
      now: () => base.now() + pausedMs.freeze + pausedMs.sleep,
      monotonic: () => base.now() + pausedMs.freeze,
      setTimeout: (callback, ms) => base.setTimeout(callback, ms),
      clearTimeout: (handle) => base.clearTimeout(handle),
    },
    pause: (kind, ms) => void (pausedMs[kind] += ms),
  }
}
