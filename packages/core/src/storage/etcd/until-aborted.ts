import { onAbort } from '../../lib/signal.ts'

/** Waits for `work`, or rejects with the signal's reason when it aborts. */
export async function untilAborted<R>(work: Promise<R>, signal: AbortSignal): Promise<R> {
  signal.throwIfAborted()
  return new Promise((resolve, reject) => {
    const unsubscribe = onAbort(signal, () => reject(signal.reason as Error))
    work.finally(unsubscribe).then(resolve, reject)
  })
}
