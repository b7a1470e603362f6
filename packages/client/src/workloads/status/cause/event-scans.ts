/*
 * Events have no watch cache, so each list of them makes etcd read all Events of the namespace, whatever its selector or
 * `limit`. The waits of one client therefore share these scans, and send at most two a minute for each namespace:
 *
 * 1. The first selects one object's Events, because that object may be the only one.
 * 2. Another object starts a shared list, which then serves all objects.
 *
 * A failed scan counts too. A scan outlives the wait that began it, and is released after the namespace's last wait.
 */
import type { KubeSender } from '../../../api/transport/kube-request.ts'
import type { Event } from '../../../api/types/objects.generated.ts'
import { monotonicNow } from '../../../lib/clock.ts'
import { LruMap } from '../../../lib/lru-map.ts'
import { onAbort } from '../../../lib/signal.ts'
import { BriefReads, type ListQuery } from './brief-reads.ts'
import { EVENTS_WITH_OUTPUT } from '../container-output.ts'

const SCAN_INTERVAL_MS = 60_000
/** A scan costs etcd the same whatever its limit, so one large page is cheaper than a second scan. */
export const MAX_EVENTS = 5000
/** How many namespaces a client remembers the last scans of. */
const MAX_NAMESPACES = 2000

/** These Events only repeat a status, or report a success. `Pulling` and `Pulled` are needed, as they end a warning. */
const ROUTINE_REASONS: readonly string[] = [
  'Scheduled',
  'FailedScheduling',
  'Created',
  'Started',
  'Killing',
  'BackOff',
  'SuccessfulCreate',
  'SuccessfulDelete',
  'Completed',
  'ScalingReplicaSet',
]

type ScanKind = 'own' | 'shared'

interface Scan {
  readonly selector: string
  readonly reads: BriefReads
  readonly events: Promise<readonly Event[] | undefined>
}

/** The key is the client, because the clients of one session can belong to different users. */
const scansByClient = /* @__PURE__ */ new WeakMap<KubeSender, LruMap<EventScans>>()

/** The scans of one client and namespace. */
export class EventScans {
  readonly #client: KubeSender
  readonly #namespace: string
  /** By the monotonic clock. It outlives the scans, because the limit also holds for waits that follow each other. */
  readonly #sentAt: Partial<Record<ScanKind, number>> = {}
  #latest: Partial<Record<ScanKind, Scan>> = {}
  #waits = 0

  /** Returns the scans for a wait, and keeps their results until `ended` aborts. */
  static hold(client: KubeSender, namespace: string, ended: AbortSignal): EventScans {
    const ofClient = scansByClient.get(client) ?? new LruMap<EventScans>(MAX_NAMESPACES)
    const scans = ofClient.get(namespace) ?? new EventScans(client, namespace)
    scansByClient.set(client, ofClient)
    ofClient.set(namespace, scans)
    scans.#waits++
    onAbort(ended, () => {
      if (--scans.#waits > 0) return
      for (const { reads } of Object.values(scans.#latest)) reads.end()
      scans.#latest = {}
    })
    return scans
  }

  private constructor(client: KubeSender, namespace: string) {
    this.#client = client
    this.#namespace = namespace
  }

  /** Finds Events in a scan of the last minute. Another wait may have sent it, so `reads` receives its failure too. */
  async find(reads: BriefReads, query: ListQuery<Event>): Promise<[events: Event[], sentAt: number]> {
    const now = monotonicNow(this.#client.session.options.clock)
    const kind = reads.forbidden.has('events') ? undefined : this.#cover(String(query.selectors['fieldSelector']), now)
    const [scan, sentAt = now] = kind ? [this.#latest[kind], this.#sentAt[kind]] : []
    const events = await scan?.events
    if (scan?.reads.forbidden.size) reads.forbidden.add('events')
    reads.isIncomplete ||= !events
    return [events?.filter(query.matches) ?? [], sentAt]
  }

  /** Chooses the scan that covers a field selector, and sends it if it is due. There may be none. */
  #cover(selector: string, now: number): ScanKind | undefined {
    const isDue = (kind: ScanKind): boolean => now - (this.#sentAt[kind] ?? -Infinity) >= SCAN_INTERVAL_MS
    if (this.#latest.shared && !isDue('shared')) return 'shared'
    if (isDue('own')) return this.#send('own', selector, now)
    if (this.#latest.own?.selector === selector) return 'own'
    return isDue('shared') ? this.#send('shared', '', now) : undefined
  }

  #send(kind: ScanKind, selector: string, now: number): ScanKind {
    const reads = new BriefReads(this.#client, this.#namespace, undefined)
    const omitted = [...ROUTINE_REASONS, ...EVENTS_WITH_OUTPUT].map((reason) => `reason!=${reason}`)
    const selectors = { fieldSelector: [selector, ...omitted].filter(Boolean).join(','), limit: MAX_EVENTS }
    const events = reads.find<Event>('v1', 'events', { selectors, matches: () => true }).finally(reads.end)
    this.#latest[kind] = { selector, reads, events }
    this.#sentAt[kind] = now
    return kind
  }
}
