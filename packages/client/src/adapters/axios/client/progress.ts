import type { AxiosProgressEvent } from 'axios'

/** As in axios, a transfer has no rate until it has lasted this long. */
const MIN_RATE_MS = 250

/**
 * Returns a function that reports the next `bytes` of a transfer to `listener`.
 *
 * @param size is 0 or NaN if it is unknown
 */
export function progressReporter(
  listener: (event: AxiosProgressEvent) => void,
  direction: 'upload' | 'download',
  size: number,
): (bytes: number) => void {
  const total = size || undefined
  const lengthComputable = total !== undefined
  const startedAt = performance.now()
  let loaded = 0
  return (bytes) => {
    loaded += bytes
    const elapsedMs = performance.now() - startedAt
    const rate = elapsedMs >= MIN_RATE_MS ? Math.round((1000 * loaded) / elapsedMs) : undefined
    const event = {
      loaded,
      total,
      progress: total && loaded / total,
      bytes,
      rate,
      estimated: rate && total ? (total - loaded) / rate : undefined,
      event: { lengthComputable, total, loaded },
      lengthComputable,
      [direction]: true,
    }
    // As with axios's own events, an exception in the listener does not affect the call.
    queueMicrotask(() => listener(event as AxiosProgressEvent))
  }
}
