import { nodeModule } from './platform.ts'

type Timers = Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'>

/** The real timers, captured on import before a test can fake them. Jest never fakes those of `node:timers`. */
const realTimers = /* @__PURE__ */ ((): Timers => {
  const { setTimeout, clearTimeout } = nodeModule<Timers>('node:timers') ?? globalThis
  return { setTimeout, clearTimeout }
})()

/**
 * Starts a timer that fires in real time, even in a test that never steps its fake clock.
 *
 * @returns a function that cancels the timer
 */
export function startRealTimer(callback: () => void, ms: number): () => void {
  const { setTimeout, clearTimeout } = realTimers
  const handle = setTimeout(callback, ms)
  return () => clearTimeout(handle)
}
