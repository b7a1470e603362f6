import { onAbort } from '@freshread/core/apiserver'

/**
 * Returns a signal that aborts with the first source, and then detaches from the others. One source must therefore abort
 * when the work ends. With `AbortSignal.any`, a long-lived source would grow with each call on Node 20.
 */
export function anySignal(sources: readonly AbortSignal[]): AbortSignal {
  const controller = new AbortController()
  for (const source of sources) {
    const unsubscribe = onAbort(source, () => controller.abort(source.reason))
    onAbort(controller.signal, unsubscribe)
  }
  return controller.signal
}
