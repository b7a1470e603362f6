// Real time in a process whose test framework may have faked the timers.
import { onAbort } from './signal.ts'
import { type Clock, setBackgroundTimer, startTimer } from './timers.ts'

type Timers = Pick<Clock, 'setTimeout' | 'clearTimeout'> & { readonly setImmediate?: (callback: () => void) => unknown }

interface NodeModules {
  'node:timers': Timers
  'node:net': { Socket: new () => { setTimeout(ms: number, callback: () => void): { destroy(): void } } }
}

/** Loads a built-in Node module without an `import`, which would break browser bundles. */
function nodeModule<Name extends keyof NodeModules>(name: Name): NodeModules[Name] | undefined {
  const { process } = globalThis as { process?: { getBuiltinModule?(name: Name): NodeModules[Name] } }
  return process?.getBuiltinModule?.(name)
}

/**
 * Whether a timer function, such as `setTimeout`, is a test framework's fake. Jest's and Vitest's fakes have a `clock`
 * property. node:test's fakes have a function name that does not start with `set`.
 */
export function isFakeTimer(timer: { readonly name: string }): boolean {
  return 'clock' in timer || !timer.name.startsWith('set')
}

/**
 * The timers, captured on import before a test can fake them. Jest never fakes or hides those of `node:timers`. A timer
 * is `undefined` if it was a fake already.
 */
const real = /* @__PURE__ */ (() => {
  const { setTimeout, clearTimeout, setImmediate } = nodeModule('node:timers') ?? (globalThis as Timers)
  return {
    now: Date.now,
    setTimeout: isFakeTimer(setTimeout) ? undefined : setTimeout,
    clearTimeout,
    setImmediate: setImmediate && !isFakeTimer(setImmediate) ? setImmediate : undefined,
  }
})()

/** Whether Jest, Vitest or node:test has faked `Date`. */
export function isDateFaked(): boolean {
  return Date.now !== real.now || 'clock' in Date || 'isMock' in Date
}

/** A clock whose timers fire in real time, even in a test that never advances its fake timers. */
export const realClock: Clock = {
  now: () => real.now(),
  // Browsers throw if a timer function is called as a method of another object.
  setTimeout: (callback, ms) => (real.setTimeout ?? startWithoutSetTimeout)(callback, ms),
  clearTimeout: (handle) => (real.setTimeout ? real.clearTimeout.call(undefined, handle) : (handle as () => void)()),
}

/**
 * For fake timers that were installed before the import. These timers do not keep the process alive, which a test runner
 * does itself.
 *
 * @returns a function that cancels the timer
 */
function startWithoutSetTimeout(callback: () => void, ms: number): () => void {
  const net = nodeModule('node:net')
  if (!net) return onAbort(AbortSignal.timeout(ms), callback)
  // node:test and jsdom let a test fake `AbortSignal.timeout()`, but nothing fakes the timeout of an unconnected socket.
  // A socket has no timeout of zero.
  const socket = new net.Socket().setTimeout(ms || 1, callback)
  return () => socket.destroy()
}

/** Waits `ms` of real time, and keeps the process alive meanwhile. */
export async function pauseRealTime(ms: number): Promise<void> {
  // The fallback's timer would let the process exit. Listening on a message port prevents that.
  const port = real.setTimeout ? undefined : new MessageChannel().port1
  port?.addEventListener('message', () => {})
  await new Promise<void>((resolve) => startTimer(realClock, resolve, ms))
  port?.close()
}

/** Returns a signal that aborts after `ms` of real time. It does not keep the process alive. */
export function realTimeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController()
  const background: Clock = { ...realClock, setTimeout: (...timer) => setBackgroundTimer(realClock, ...timer) }
  startTimer(background, () => controller.abort(), ms)
  return controller.signal
}

/** Calls `callback` in a later task of the event loop. It avoids `setTimeout(0)`, to which browsers add a delay. */
export function nextTask(callback: () => void): void {
  if (real.setImmediate) return void real.setImmediate.call(undefined, callback)
  if (typeof MessageChannel !== 'function') return void realClock.setTimeout(callback, 0)
  const { port1, port2 } = new MessageChannel()
  port1.addEventListener('message', () => {
    port1.close()
    callback()
  })
  port1.start()
  port2.postMessage(undefined)
}

/** Yields to the event loop. */
export function yieldMacrotask(): Promise<void> {
  return new Promise((resolve) => nextTask(resolve))
}

/** Yields to the event loop three times, so that pending promise callbacks and the tasks that they schedule can run. */
export async function flushTasks(): Promise<void> {
  // In a browser, yield with `setTimeout(0)`. Reading a response body takes several tasks there, and the timer's small
  // minimum delay gives those tasks time to run.
  const useTimeout = !real.setImmediate && real.setTimeout
  for (let turn = 0; turn < 3; turn++) {
    await (useTimeout ? new Promise<void>((resolve) => realClock.setTimeout(resolve, 0)) : yieldMacrotask())
  }
}
