import { delay, systemClock } from '@freshread/core'
import type { ControlState, ReportedEntry, ServedResource, ServerEvent } from '@freshread/mock-server'
import { batch, signal, type Signal } from '@preact/signals'
import { cacheRowsOf, type CacheRow } from './caches/cache-rows.ts'
import type { Cluster } from './cluster.ts'
import type { DashboardInfo } from './dashboard-routes.ts'
import { merged } from './journal/merged.ts'
import { Track } from './timeline/track.ts'

const RETRY_MS = 1000

/** The server's live state, as signals. They are updated in one batch, at most ten times a second. */
export class Live {
  readonly isConnected: Signal<boolean> = signal(false)
  /** Why the last attempt to connect failed. */
  readonly failure: Signal<string | undefined> = signal()
  readonly info: Signal<DashboardInfo | undefined> = signal()
  readonly state: Signal<ControlState | undefined> = signal()
  readonly resources: Signal<readonly ServedResource[]> = signal([])
  readonly caches: Signal<readonly CacheRow[]> = signal([])
  /** The requests in the server's journal, oldest first. The array is replaced whenever a request arrives or completes. */
  readonly journal: Signal<readonly ReportedEntry[]> = signal([])
  /** How many older requests the server has dropped from its full journal. */
  readonly dropped: Signal<number> = signal(0)
  readonly track: Signal<Track> = signal(new Track())
  /** How far the server's clock is ahead of the browser's, in milliseconds. */
  #ahead = 0
  /** The events that have arrived since the signals were last updated. */
  readonly #received: ServerEvent[] = []

  /** The server's time. */
  now(): number {
    return Date.now() + this.#ahead
  }

  /** Streams the server's state until the signal aborts, and reconnects after restarts. */
  async follow(cluster: Cluster, aborted: AbortSignal): Promise<void> {
    while (!aborted.aborted) {
      try {
        this.info.value = await cluster.connect()
        for await (const event of cluster.events(aborted)) {
          this.#ahead = event.time - Date.now()
          // Over HTTP, a page that has fallen behind receives many events at once. Drawing each of them would keep it behind.
          if (this.#received.push(event) === 1) setTimeout(() => this.#update())
        }
      } catch (error) {
        this.failure.value = (error as Error).message
      }
      this.#update()
      this.isConnected.value = false
      await delay(systemClock, RETRY_MS)
    }
  }

  #update(): void {
    const events = this.#received.splice(0)
    const last = events.at(-1)
    if (last === undefined) return
    batch(() => {
      if (!this.isConnected.value) this.#begin()
      for (const event of events) {
        this.track.value.add(event)
        if (event.resources) this.resources.value = event.resources
        this.journal.value = merged(this.journal.value, event)
      }
      this.state.value = last.state
      this.caches.value = cacheRowsOf(this.track.value.caches, this.resources.value, last.state)
      this.dropped.value = last.dropped
    })
  }

  /** Resets the state on each connection, because the server resends its journal and may be a different process. */
  #begin(): void {
    this.isConnected.value = true
    this.failure.value = undefined
    this.track.value = new Track()
    this.journal.value = []
  }
}
