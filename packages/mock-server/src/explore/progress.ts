import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import type { VirtualTime } from './virtual-time.ts'

/** Distinguishes code that makes progress from code that only polls. */
export class Progress {
  readonly #time: VirtualTime
  #since = 0
  /** Requests and their statuses since the last write or event. */
  readonly #seen = new Set<string>()

  constructor(time: VirtualTime) {
    this.#time = time
  }

  /** Milliseconds since the last progress or event. */
  get idleMs(): number {
    return this.#time.elapsed - this.#since
  }

  note(): void {
    this.#since = this.#time.elapsed
  }

  /** After an event, a repeated request may get a different response. */
  noteEvent(): void {
    this.note()
    this.#seen.clear()
  }

  /** Repeating a request with no write in between is not progress, and neither is renewing a lease. */
  noteResponse({ method, path }: KubeRequest, status: number, hasWritten: boolean): void {
    if (path.startsWith('/apis/coordination.k8s.io/')) return
    if (hasWritten) this.#seen.clear()
    const seen = `${method} ${path} ${status}`
    if (this.#seen.has(seen)) return
    this.#seen.add(seen)
    this.note()
  }
}
