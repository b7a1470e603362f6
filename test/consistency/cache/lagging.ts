import { type Clock, delay } from '@freshread/core'

/** Delivers each chunk `lag.ms` late, in order. */
export function lagging(clock: Clock, lag: { readonly ms: number }): TransformStream<Uint8Array, Uint8Array> {
  let delivered = Promise.resolve()
  return new TransformStream({
    transform(chunk, controller) {
      const due = lag.ms > 0 && delay(clock, lag.ms)
      // Ignore errors, because enqueue() throws only if the client has closed the watch.
      delivered = Promise.all([delivered, due])
        .then(() => controller.enqueue(chunk))
        .catch(() => {})
    },
    flush: () => delivered,
  })
}
