import { onAbort } from '@freshread/core/apiserver'

/**
 * Returns a signal that aborts as soon as any source aborts. Its listeners are removed only then, so the caller must
 * abort one of the sources when the work ends. This replaces `AbortSignal.any`, which on Node 20 leaks memory in a
 * long-lived source with each call.
 */
export function anySignal(sources: readonly AbortSignal[]): AbortSignal {
  const controller = new AbortController()
  for (const source of sources) {
    const unsubscribe = onAbort(source, () => controller.abort(source.reason))
    onAbort(controller.signal, unsubscribe)
  }
  return controller.signal
}
