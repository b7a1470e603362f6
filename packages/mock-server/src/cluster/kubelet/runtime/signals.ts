import type { Clock } from '@freshread/core'

export const EXIT_KILLED = 137
export const EXIT_BROKEN_PIPE = 141
export const EXIT_TERMINATED = 143

/** One listener per signal: Node warns from the eleventh on, and a script may have many processes. */
const listenersBySignal = new WeakMap<AbortSignal, Set<() => void>>()

/** Calls `listener` when `signal` aborts, or now if it has. Returns a function that unsubscribes. */
export function onAbort(signal: AbortSignal, listener: () => void): () => void {
  if (signal.aborted) {
    listener()
    return () => {}
  }
  const listeners = listenersBySignal.get(signal) ?? new Set()
  if (!listenersBySignal.has(signal)) {
    listenersBySignal.set(signal, listeners)
    signal.addEventListener('abort', () => listeners.forEach((notify) => notify()), { once: true })
  }
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

export function whenAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => onAbort(signal, resolve))
}

/** The result of `work`, or `fallback` as soon as `signal` aborts. */
export function raceAbort<T>(work: Promise<T>, signal: AbortSignal, fallback: T): Promise<T> {
  return new Promise((resolve, reject) => {
    void work.then(resolve, reject).finally(onAbort(signal, () => resolve(fallback)))
  })
}

/** Waits for `ms`, or until `signal` aborts. Neither 0 nor `Infinity` starts a timer. */
export async function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  if (ms <= 0) return
  if (ms === Infinity) return whenAborted(signal)
  let timer: unknown
  await raceAbort(new Promise<void>((resolve) => (timer = clock.setTimeout(resolve, ms))), signal, undefined)
  clock.clearTimeout(timer)
}

/** Runs `work` with a signal that aborts after `ms`, with `parent`, or when the work ends. */
export async function withTimeout<T>(
  clock: Clock,
  ms: number,
  parent: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController()
  const abort = (): void => controller.abort()
  const timer = ms === Infinity ? undefined : clock.setTimeout(abort, ms)
  const unsubscribe = onAbort(parent, abort)
  try {
    return await work(controller.signal)
  } finally {
    clock.clearTimeout(timer)
    unsubscribe()
    abort()
  }
}
