import { nodeModule } from './platform.ts'

type Timers = Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'>

interface Net {
  readonly Socket: new () => { setTimeout(ms: number, callback: () => void): { destroy(): void } }
}

interface TimerPromises {
  readonly scheduler: { wait(ms: number, options: { signal: AbortSignal }): Promise<void> }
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

/** For fake timers that were installed before the import. It uses other timers, and the first to fire wins. */
function startWithoutSetTimeout(callback: () => void, ms: number): () => void {
  const ended = new AbortController()
  const { signal } = ended
  const fire = (): void => {
    if (signal.aborted) return
    ended.abort()
    callback()
  }
  // Only the first keeps the process alive, but node:test fakes it. Nothing fakes the timeout of an unconnected socket.
  nodeModule<TimerPromises>('node:timers/promises')
    ?.scheduler.wait(ms, { signal })
    .then(fire, () => {})
  const net = nodeModule<Net>('node:net')
  const socket = net && new net.Socket().setTimeout(ms, fire)
  signal.addEventListener('abort', () => socket?.destroy())
  if (!socket) AbortSignal.timeout(ms).addEventListener('abort', fire)
  return () => ended.abort()
}
