import { onAbort } from '../../clock.ts'

/** Waits for `work`, or rejects with the signal's reason when it aborts. */
export async function untilAborted<R>(work: Promise<R>, signal: AbortSignal): Promise<R> {
  signal.throwIfAborted()
  let abort = (): void => undefined
  const aborted = new Promise<never>((_, reject) => {
    abort = () => reject(signal.reason as Error)
  })
  const unsubscribe = onAbort(signal, abort)
  try {
    return await Promise.race([work, aborted])
  } finally {
    unsubscribe()
  }
}
