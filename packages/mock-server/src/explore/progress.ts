import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import type { VirtualTime } from './virtual-time.ts'

/** Updates of one object that are at least this far apart are a heartbeat, whatever triggers them. */
export const HEARTBEAT_MS: number = 1_000

/** How many beats still count as progress. */
const FREE_BEATS = 3

/** Distinguishes code that makes progress from code that only polls or sends heartbeats. */
export class Progress {
  /** Whether every beat counts as progress, in which case a heartbeat lasts until the run's request limit. */
  followsHeartbeats: boolean
  readonly #time: VirtualTime
  #since = 0
  /** Requests and their statuses since the last write or event. */
  readonly #seen = new Set<string>()
  /** The periodic writes since the last event, by path. */
  readonly #beats = new Map<string, { readonly count: number; readonly time: number }>()
  #hasIgnoredBeat = false

  constructor(time: VirtualTime, followsHeartbeats: boolean) {
    this.followsHeartbeats = followsHeartbeats
    this.#time = time
  }

  /** Milliseconds since the last progress or event. */
  get idleMs(): number {
    return this.#time.elapsed - this.#since
  }

  /** Whether a heartbeat has written since the last progress. */
  get hasIgnoredBeat(): boolean {
    return this.#hasIgnoredBeat
  }

  note(): void {
    this.#hasIgnoredBeat = false
    this.#since = this.#time.elapsed
  }

  /** After an event, a repeated request may get a different response. */
  noteEvent(): void {
    this.note()
    this.#seen.clear()
    this.#beats.clear()
  }

  /** Repeating a request with no write in between is not progress, and neither is renewing a lease. */
  noteResponse({ method, path }: KubeRequest, status: number, hasWritten: boolean): void {
    if (path.startsWith('/apis/coordination.k8s.io/')) return
    if (hasWritten && this.#countBeat(method, path) > FREE_BEATS && !this.followsHeartbeats) {
      this.#hasIgnoredBeat = true
      return
    }
    if (hasWritten) this.#seen.clear()
    const seen = `${method} ${path} ${status}`
    if (this.#seen.has(seen)) return
    this.#seen.add(seen)
    this.note()
  }

  /** Returns how often a write to this path has followed a pause. Creating or deleting an object is no beat, unless it is an Event. */
  #countBeat(method: string, path: string): number {
    if (method !== 'PUT' && method !== 'PATCH' && !path.endsWith('/events')) return 0
    const time = this.#time.elapsed
    const last = this.#beats.get(path) ?? { count: 0, time }
    const count = last.count + Number(time - last.time >= HEARTBEAT_MS)
    this.#beats.set(path, { count, time })
    return count
  }
}
