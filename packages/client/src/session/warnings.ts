import { LruMap } from '../lib/lru-map.ts'
import { clusterKey } from '../protocol/cluster.ts'
import { type HeaderLookup, parseWarnings } from '../protocol/headers.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import type { SessionEmitter } from './session-events.ts'

const MAX_REMEMBERED = 256

/** Emits each distinct `Warning` header of a cluster once. */
export class WarningReporter {
  readonly #reported = new LruMap<true>(MAX_REMEMBERED)
  readonly #events: SessionEmitter

  constructor(events: SessionEmitter) {
    this.#events = events
  }

  report(request: RequestInfo, headers: HeaderLookup): void {
    for (const message of parseWarnings(headers)) {
      const key = `${clusterKey(request)} ${message}`
      if (this.#reported.get(key)) continue
      this.#reported.set(key, true)
      this.#events.emit('warning', { request, message })
    }
  }
}
