import type { Watch, WatchEvent } from '@freshread/core'
import { messageOf, newInternalError } from '@freshread/core/apiserver'

/** An ADDED, MODIFIED or DELETED event. */
export type ObjectEvent = Extract<WatchEvent, { readonly object: unknown }>

/**
 * Returns the replacement for an event, or `undefined` to drop the event. If this function throws, the watch ends with
 * an ERROR event.
 */
type MapEvent = (event: ObjectEvent) => Promise<WatchEvent | undefined>

/**
 * A watch that transforms the events of another watch asynchronously. It handles one event at a time, to keep their
 * order.
 */
export class MappedWatch implements Watch {
  readonly #inner: Watch
  readonly #map: MapEvent
  #next: WatchEvent | undefined
  #busy = false
  #failed = false
  onReadable: (() => void) | undefined

  constructor(inner: Watch, map: MapEvent) {
    this.#inner = inner
    this.#map = map
    inner.onReadable = () => {
      if (this.#inner.ended) this.onReadable?.()
      this.#pull()
    }
  }

  get ended(): boolean {
    return this.#next === undefined && !this.#busy && (this.#failed || this.#inner.ended)
  }

  poll(): WatchEvent | undefined {
    const event = this.#next
    this.#next = undefined
    this.#pull()
    return event
  }

  stop(): void {
    this.#inner.stop()
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<WatchEvent> {
    while (!this.ended) {
      const event = this.poll()
      if (event !== undefined) yield event
      else await new Promise<void>((resolve) => (this.onReadable = resolve))
    }
  }

  #pull(): void {
    if (this.#busy || this.#failed || this.#next !== undefined) return
    const event = this.#inner.poll()
    if (event === undefined) return
    this.#busy = true
    void this.#mapped(event).then((mapped) => {
      this.#next = mapped
      this.#busy = false
      this.#pull()
      this.onReadable?.()
    })
  }

  async #mapped(event: WatchEvent): Promise<WatchEvent | undefined> {
    if (event.type === 'BOOKMARK' || event.type === 'ERROR') return event
    try {
      return await this.#map(event)
    } catch (error) {
      this.#failed = true
      this.#inner.stop()
      return { type: 'ERROR', status: newInternalError(messageOf(error)).status }
    }
  }
}
