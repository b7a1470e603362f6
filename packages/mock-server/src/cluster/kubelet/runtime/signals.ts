import type { Clock } from '@freshread/core'
import { onAbort, startTimer } from '@freshread/core/apiserver'

export const EXIT_NOT_EXECUTABLE = 126
export const EXIT_NOT_FOUND = 127
export const EXIT_KILLED = 137
export const EXIT_BROKEN_PIPE = 141
export const EXIT_TERMINATED = 143

export function whenAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => onAbort(signal, resolve))
}

/** Resolves with the result of `work`, or with `fallback` as soon as `signal` aborts. */
export function raceAbort<T>(work: Promise<T>, signal: AbortSignal, fallback: T): Promise<T> {
  return new Promise((resolve, reject) => {
    void work.then(resolve, reject).finally(onAbort(signal, () => resolve(fallback)))
  })
}

/** Runs `work` with a signal that aborts after `ms`, when `parent` aborts, or when the work ends. */
export async function withTimeout<T>(
  clock: Clock,
  ms: number,
  parent: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController()
  const abort = (): void => controller.abort()
  const cancelTimer = startTimer(clock, abort, ms)
  const unsubscribe = onAbort(parent, abort)
  try {
    return await work(controller.signal)
  } finally {
    cancelTimer()
    unsubscribe()
    abort()
  }
}
