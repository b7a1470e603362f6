import { delay, systemClock } from '@freshread/core'
import type { CacheStatus, ControlState, JournalEntry } from '@freshread/mock-server'
import { batch, signal, type Signal } from '@preact/signals'
import type { Cluster } from './cluster.ts'
import type { DashboardInfo } from './dashboard-routes.ts'
import { Track } from './timeline/track.ts'

/** Requests that the page remembers. */
const KEPT_ENTRIES = 10_000
const RETRY_MS = 1000

/** What the page knows of the server, kept up to date. Everything changes at once, ten times a second at most. */
export class Live {
  readonly isConnected: Signal<boolean> = signal(false)
  readonly info: Signal<DashboardInfo | undefined> = signal()
  readonly state: Signal<ControlState | undefined> = signal()
  readonly caches: Signal<readonly CacheStatus[]> = signal([])
  /** All requests, oldest first; a new list whenever one has come or been answered. */
  readonly journal: Signal<readonly JournalEntry[]> = signal([])
  readonly track: Signal<Track> = signal(new Track())
  /** How far the server's clock is before the page's, in milliseconds. */
  #ahead = 0

  /** The server's time. */
  now(): number {
    return Date.now() + this.#ahead
  }

  /** Follows a server until the signal aborts, through its restarts. */
  async follow(cluster: Cluster, aborted: AbortSignal): Promise<void> {
    while (!aborted.aborted) {
      try {
        this.info.value = await cluster.connect()
        let isFirst = true
        for await (const happening of cluster.happenings(aborted)) {
          batch(() => {
            if (isFirst) this.#begin()
            isFirst = false
            this.#ahead = happening.time - Date.now()
            this.track.value.add(happening)
            this.state.value = happening.state
            if (happening.caches) this.caches.value = happening.caches
            if (happening.journal) this.journal.value = merged(this.journal.value, happening.journal)
          })
        }
      } catch {
        // The server has stopped, or has not started yet.
      }
      this.isConnected.value = false
      await delay(systemClock, RETRY_MS)
    }
  }

  /** The server tells its whole journal anew, and may be another one. */
  #begin(): void {
    this.isConnected.value = true
    this.track.value = new Track()
    this.journal.value = []
  }
}

function merged(known: readonly JournalEntry[], news: readonly JournalEntry[]): readonly JournalEntry[] {
  const last = known.at(-1)?.id ?? 0
  const answered = new Map(news.filter(({ id }) => id <= last).map((entry) => [entry.id, entry]))
  const before = answered.size === 0 ? known : known.map((entry) => answered.get(entry.id) ?? entry)
  return [...before, ...news.filter(({ id }) => id > last)].slice(-KEPT_ENTRIES)
}
