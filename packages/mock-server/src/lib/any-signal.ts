import { onAbort } from '@freshread/core/apiserver'

/**
 * Returns a signal that aborts as soon as any source aborts. The listeners on the sources are removed only after an
 * abort, so the caller must abort one of the sources when the work ends. `AbortSignal.any` is not used, because on Node
 * 20, each call leaks memory for as long as a source is alive.
 */
export function anySignal(sources: readonly AbortSignal[]): AbortSignal {
  const controller = new AbortController()
  for (const source of sources) {
    const unsubscribe = onAbort(source, () => controller.abort(source.reason))
    onAbort(controller.signal, unsubscribe)
  }
  return controller.signal
}
