/** A handle returned by {@link Clock.setTimeout}. */
export type TimerHandle = unknown

/** The source of time and timers. Tests inject a fake clock instead of sleeping. */
export interface Clock {
  /** Wall-clock time in milliseconds since the Unix epoch. */
  now(): number
  /**
   * Returns the milliseconds since a fixed origin, unaffected by changes to the wall clock. If this method is omitted,
   * `now()` is used instead.
   */
  monotonic?(): number
  /** Calls `callback` once, `ms` milliseconds from now; never synchronously. */
  setTimeout(callback: () => void, ms: number): TimerHandle
  /** Cancels a timer. Does nothing if it has already fired or been cancelled. */
  clearTimeout(handle: TimerHandle): void
}

/** Returns the clock's monotonic time, for measuring durations. Use `clock.now()` only for timestamps. */
export function monotonicNow(clock: Clock): number {
  return clock.monotonic ? clock.monotonic() : clock.now()
}

/** The longest delay that `setTimeout` supports (24.8 days). A longer delay overflows, and the timer fires immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1

/** How many milliseconds early a real timer can fire, because the platform rounds the timer's start time. */
const TIMER_PRECISION_MS = 2

type TimeSource = Pick<Clock, 'now'>

/**
 * Whether a timer function, such as `setTimeout`, is a test framework's fake. Jest's and Vitest's fakes have a `clock`
 * property. node:test's fakes have a function name that does not start with `set`.
 */
function isFakeTimer(timer: { readonly name: string }): boolean {
  return 'clock' in timer || !timer.name.startsWith('set')
}

/**
 * Returns the object whose `now()` advances in step with the global `setTimeout`. This can be the real `performance`, a
 * fake `performance` or a fake `Date`, because a test can fake each of these globals independently of the timers.
 */
function timerTimeSource(): TimeSource {
  if (!isFakeTimer(setTimeout)) return performance
  const { clock } = setTimeout as { clock?: { performance?: TimeSource } }
  return clock?.performance ?? (String(Date.now).includes('[native code]') ? performance : Date)
}

/**
 * A monotonic clock that counts whole milliseconds. It advances with the global timers, whether they are real or fake.
 * It does not jump when a test switches between real and fake timers.
 */
class TimerTime {
  #source: TimeSource | undefined
  #lastReading = 0
  #elapsed = 0

  now(): number {
    const source = timerTimeSource()
    const reading = Math.floor(source.now())
    if (source === this.#source) this.#elapsed += Math.max(0, reading - this.#lastReading)
    this.#source = source
    this.#lastReading = reading
    return this.#elapsed
  }

  /**
   * Wraps a timer's callback so that `now()` has advanced by `ms` when the callback runs. This matters when a test
   * advances fake timers without advancing `Date` or `performance`.
   */
  follow(callback: () => void, ms: number): () => void {
    if (ms > MAX_TIMER_MS) return callback
    const due = this.now() + Math.ceil(ms)
    const source = this.#source
    return () => {
      if (due - this.now() > TIMER_PRECISION_MS && source === this.#source) this.#elapsed = due
      callback()
    }
  }
}

const timerTime = new TimerTime()

/**
 * The system clock. It looks up `Date` and `setTimeout` on each call, so it also works with fake timers that a test
 * installs later.
 */
export const systemClock: Clock = {
  now: () => Date.now(),
  setTimeout(callback, ms) {
    const handle: TimerHandle = globalThis.setTimeout(timerTime.follow(callback, ms), ms)
    if (typeof handle === 'object' && handle !== null) clearFunctions.set(handle, globalThis.clearTimeout)
    return handle
  },
  clearTimeout(handle) {
    const current = globalThis.clearTimeout
    const clear = (clearFunctions.get(handle as object) ?? current) === current ? current : realClearTimeout
    clear(handle as number)
  },
}
// Define `monotonic` as non-enumerable, so that a copy such as `{ ...systemClock, now: myNow }` does not include it.
// The copy then measures durations with `myNow`, as its author expects.
Object.defineProperty(systemClock, 'monotonic', { value: () => timerTime.now(), writable: true, configurable: true })

/**
 * Maps each timer to the global `clearTimeout` that was installed when the timer was created. A test may switch between
 * real and fake timers, and a fake `clearTimeout` cannot cancel a real timer.
 */
const clearFunctions = new WeakMap<object, (handle: number) => void>()
const realClearTimeout = globalThis.clearTimeout

/** Starts a timer for background work. If the platform supports `unref()`, the timer does not keep the process alive. */
export function setBackgroundTimer(clock: Clock, callback: () => void, ms: number): TimerHandle {
  const handle = clock.setTimeout(callback, ms) as { unref?(): void } | undefined
  handle?.unref?.()
  return handle
}

/**
 * Like `setTimeout`, but without the 24.8-day limit on the delay. A delay of `Infinity` never fires. Returns a function
 * that cancels the timer.
 */
export function startTimer(clock: Clock, callback: () => void, ms: number): () => void {
  if (ms === Infinity) return () => {}
  let handle: TimerHandle
  const schedule = (remainingMs: number): void => {
    const fire = remainingMs > MAX_TIMER_MS ? () => schedule(remainingMs - MAX_TIMER_MS) : callback
    handle = clock.setTimeout(fire, Math.min(remainingMs, MAX_TIMER_MS))
  }
  schedule(ms)
  return () => clock.clearTimeout(handle)
}

/**
 * The callbacks that `onAbort` has registered for each signal. All callbacks of a signal share one event listener,
 * because Node prints a warning when a signal has more than ten listeners.
 */
const abortListeners = new WeakMap<AbortSignal, Set<() => void>>()

function notifyAbortListeners(this: AbortSignal): void {
  for (const listener of abortListeners.get(this) ?? []) listener()
  abortListeners.delete(this)
}

/** Calls `listener` when `signal` aborts, or immediately if it is already aborted. Returns a function that unsubscribes. */
export function onAbort(signal: AbortSignal, listener: () => void): () => void {
  if (signal.aborted) {
    listener()
    return () => {}
  }
  const listeners = abortListeners.get(signal) ?? new Set()
  abortListeners.set(signal, listeners.add(listener))
  signal.addEventListener('abort', notifyAbortListeners, { once: true })
  return () => {
    listeners.delete(listener)
    if (listeners.size === 0) signal.removeEventListener('abort', notifyAbortListeners)
  }
}

/** Waits `ms` milliseconds, or rejects with the signal's reason when it aborts. Leaves no timer or listener behind. */
export function delay(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (): void => {
      unsubscribe?.()
      resolve()
    }
    const abort = (): void => {
      cancelTimer()
      reject(signal!.reason as Error)
    }
    const cancelTimer = startTimer(clock, finish, ms)
    const unsubscribe = signal && onAbort(signal, abort)
  })
}

/**
 * Like {@link delay}, but an abort resolves the promise instead of rejecting it. If `ms` is 0 or less, it resolves
 * without starting a timer.
 */
export async function pause(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  if (ms > 0) await delay(clock, ms, signal).catch(() => undefined)
}

interface TaskSources {
  readonly setImmediate?: (callback: () => void) => unknown
  readonly MessageChannel?: typeof MessageChannel
  readonly process?: { getBuiltinModule?(name: string): TaskSources }
}

// Capture the real timer functions when this module loads, because a test may install fake timers later. Jest's jsdom
// environment removes the global `setImmediate`, so also look for it in `node:timers`.
const globals = globalThis as TaskSources
const realSetImmediate = [globals, globals.process?.getBuiltinModule?.('node:timers')]
  .map((source) => source?.setImmediate)
  .find((timer) => timer && !isFakeTimer(timer))
const { MessageChannel: Channel } = globals
const initialSetTimeout = globalThis.setTimeout

/**
 * Yields to the event loop, even under fake timers. It uses `setTimeout(0)` only as a last resort, because browsers add
 * a minimum delay to it.
 */
export function yieldMacrotask(): Promise<void> {
  return new Promise((resolve) => {
    if (realSetImmediate) return void realSetImmediate(resolve)
    if (!Channel) return void initialSetTimeout(resolve, 0)
    const { port1, port2 } = new Channel()
    port1.addEventListener('message', () => {
      port1.close()
      resolve()
    })
    port1.start()
    port2.postMessage(undefined)
  })
}

/**
 * Returns a promise that resolves after `ms` of real time, and does not keep the process alive. Returns `undefined` if
 * the runtime lacks `Atomics.waitAsync`.
 */
function atomicsTimeout(ms: number): Promise<unknown> | undefined {
  if (typeof SharedArrayBuffer === 'undefined' || !Atomics.waitAsync) return undefined
  return Promise.resolve(Atomics.waitAsync(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms).value)
}

/**
 * Waits `ms` of real time, even under fake timers. If no real timer is available, it yields to the event loop once
 * instead.
 */
export async function pauseRealTime(ms: number): Promise<void> {
  if (!isFakeTimer(initialSetTimeout)) return new Promise((resolve) => initialSetTimeout(resolve, ms))
  const timeout = atomicsTimeout(ms)
  if (!timeout || !Channel) return yieldMacrotask()
  // The process could exit during `Atomics.waitAsync`. Listening on a message port keeps it alive until the wait ends.
  const { port1 } = new Channel()
  port1.addEventListener('message', () => {})
  await timeout
  port1.close()
}

/**
 * Returns a signal that aborts after `ms` of real time, even under fake timers. `AbortSignal.timeout` does not
 * guarantee that, because node:test's fake timers replace it.
 */
export function realTimeoutSignal(ms: number): AbortSignal {
  const timeout = isFakeTimer(setTimeout) && atomicsTimeout(ms)
  if (!timeout) return AbortSignal.timeout(ms)
  const controller = new AbortController()
  void timeout.then(() => controller.abort())
  return controller.signal
}

/** Yields to the event loop three times, so that pending promise callbacks and the tasks that they schedule can run. */
export async function flushTasks(): Promise<void> {
  // In a browser, yield with `setTimeout(0)`. Reading a response body takes several tasks there, and the timer's small
  // minimum delay gives those tasks time to run.
  const useTimeout = !realSetImmediate && !isFakeTimer(initialSetTimeout)
  for (let turn = 0; turn < 3; turn++) {
    await (useTimeout ? new Promise((resolve) => initialSetTimeout(resolve, 0)) : yieldMacrotask())
  }
}
