import type { KubeRequest } from '../../apiserver/wire/message.ts'
import type { RequestInfo } from '../../apiserver/wire/request-info.ts'
import { kindOfWrite } from './heartbeats.ts'
import { isLeasePath } from '../report/request-labels.ts'
import type { Heartbeats } from '../scenario.ts'
import type { VirtualTime } from '../world/virtual-time.ts'

/** Distinguishes code that makes progress from code that only polls or sends heartbeats. */
export class Progress {
  readonly #time: VirtualTime
  readonly #heartbeats: Heartbeats | undefined
  #since = 0
  #lastEvent = 0
  #hasIgnoredBeat = false
  /**
   * The method, path and status of each request since the last write or injected event. Repeating one of these is not
   * progress.
   */
  readonly #seen = new Set<string>()

  constructor(time: VirtualTime, heartbeats: Heartbeats | undefined) {
    this.#time = time
    this.#heartbeats = heartbeats
  }

  /** Virtual milliseconds since the program last made progress, or since the last injected event. */
  get idleMs(): number {
    return this.#time.elapsed - this.#since
  }

  /** Whether the program has sent a heartbeat write since its last progress. */
  get hasIgnoredBeat(): boolean {
    return this.#hasIgnoredBeat
  }

  note(): void {
    this.#hasIgnoredBeat = false
    this.#since = this.#time.elapsed
  }

  /**
   * Restarts the idle time after an injected event, such as a fault. Also forgets earlier requests, because they may
   * now get different responses.
   */
  noteEvent(): void {
    this.note()
    this.#lastEvent = this.#time.elapsed
    this.#seen.clear()
  }

  /**
   * Records a response, and restarts the idle time. Three kinds of request do not restart it: Lease requests, heartbeat
   * writes and repeats. A repeat has the same method, path and status as an earlier request, with no write in between.
   */
  noteResponse({ method, path }: KubeRequest, info: RequestInfo, status: number, hasWritten: boolean): void {
    if (isLeasePath(path)) return
    if (hasWritten && this.#isBeat(method, info)) {
      this.#hasIgnoredBeat = true
      return
    }
    if (hasWritten) this.#seen.clear()
    const seen = `${method} ${path} ${status}`
    if (this.#seen.has(seen)) return
    this.#seen.add(seen)
    this.note()
  }

  #isBeat(method: string, info: RequestInfo): boolean {
    const { kinds, afterMs = 0 } = this.#heartbeats ?? {}
    return kinds?.has(kindOfWrite(method, info)) === true && this.#time.elapsed - this.#lastEvent > afterMs
  }
}
