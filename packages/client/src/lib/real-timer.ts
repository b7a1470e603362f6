import { nodeModule } from './platform.ts'
import { onAbort } from './signal.ts'

type Timers = Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'>

interface Net {
  readonly Socket: new () => { setTimeout(ms: number, callback: () => void): { destroy(): void } }
}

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
  // Jest's and Vitest's fakes have a `clock` property. node:test's fake has a different function name.
  if (setTimeout.name !== 'setTimeout' || 'clock' in setTimeout) return startWithoutSetTimeout(callback, ms)
  const handle = setTimeout(callback, ms)
  return () => clearTimeout(handle)
}

/**
 * For fake timers that were installed before the import. These timers do not keep the process alive, which a test runner
 * does itself.
 */
function startWithoutSetTimeout(callback: () => void, ms: number): () => void {
  const net = nodeModule<Net>('node:net')
  if (!net) return onAbort(AbortSignal.timeout(ms), callback)
  // node:test and jsdom let a test fake `AbortSignal.timeout()`, but nothing fakes the timeout of an unconnected socket.
  const socket = new net.Socket().setTimeout(ms, callback)
  return () => socket.destroy()
}
