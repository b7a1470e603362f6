// A page can read a watch or a followed log through XHR's progress events, which expose the text so far. It keeps an
// offset into that text, so one call must show it only one response. Other adapters report only byte counts.
import type { AxiosProgressEvent } from 'axios'
import { isStreamUrl } from '../../protocol/request-path.ts'

type ProgressListener = (progress: AxiosProgressEvent) => void

/** Filters the `onDownloadProgress` events of one call for a stream. */
export class StreamProgress {
  /** Whether the page has seen part of the stream. A retry would restart the text, and the page would miss events. */
  hasStarted = false
  readonly #listener: ProgressListener
  /** The latest progress of an error response, which the session may still retry. */
  #withheld: AxiosProgressEvent | undefined

  constructor(listener: ProgressListener) {
    this.#listener = listener
  }

  /** Returns the listener for the next request, which is an attempt or one of the session's checks of the cache. */
  listenerFor(url: string): ProgressListener {
    const isAttempt = isStreamUrl(url)
    if (isAttempt) this.#withheld = undefined
    return (progress) => {
      const xhr = (progress.event as { target?: { status?: number } } | undefined)?.target
      if (!xhr?.status) return this.#listener(progress)
      if (!isAttempt) return
      this.hasStarted ||= xhr.status === 200
      if (xhr.status < 400) return this.#listener(progress)
      // Browsers clear `currentTarget` after they have dispatched an event.
      Reflect.defineProperty(progress.event as object, 'currentTarget', { value: xhr })
      this.#withheld = progress
    }
  }

  /** Reports a final error response. As with a real event, an exception in the listener does not affect the call. */
  flush(): void {
    const progress = this.#withheld
    if (progress) queueMicrotask(() => this.#listener(progress))
  }
}
