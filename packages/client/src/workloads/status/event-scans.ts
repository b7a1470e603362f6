/*
 * Events have no watch cache, so each list of them makes etcd read all Events of the namespace, whatever its selector or
 * `limit`. The waits of one client therefore share these scans, and send at most two a minute for each namespace:
 *
 * 1. The first selects one object's Events, because that object may be the only one.
 * 2. Another object starts a shared list, which then serves all objects.
 *
 * A failed scan counts too. A scan outlives the wait that began it, and is released after the namespace's last wait.
 */
import type { KubeSender } from '../../api/transport/kube-request.ts'
import type { Event } from '../../api/types/objects.generated.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { LruMap } from '../../lib/lru-map.ts'
import { onAbort } from '../../lib/signal.ts'
import { BriefReads } from './brief-reads.ts'
import { EVENTS_WITH_OUTPUT } from './container-output.ts'

const SCAN_INTERVAL_MS = 60_000
/** A scan costs etcd the same whatever its limit, so one large page is cheaper than a second scan. */
export const MAX_EVENTS = 5000
const MAX_REMEMBERED_SCANS = 2000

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

/** Returns a field selector for the Events that can explain why a pod or a claim has not started. */
function withoutRoutineEvents(): string {
  return [...ROUTINE_REASONS, ...EVENTS_WITH_OUTPUT].map((reason) => `reason!=${reason}`).join(',')
}

export interface ScanResult {
  /** It is `undefined` if the list has failed. It can include the Events of other objects. */
  readonly events: readonly Event[] | undefined
  readonly isForbidden: boolean
  /** When the list was sent, by the monotonic clock. */
  readonly sentAt: number
}

type ScanKind = 'own' | 'shared'

interface ClientScans {
  readonly held: Map<string, EventScans>
  /** When each kind of scan of a namespace was last sent. The limit also holds for waits that follow each other. */
  readonly sentAt: LruMap<number>
}

/** The key is the client, because the clients of one session can belong to different users. */
const scansByClient = /* @__PURE__ */ new WeakMap<KubeSender, ClientScans>()

/** The scans of one client and namespace. */
export class EventScans {
  readonly #client: KubeSender
  readonly #namespace: string
  readonly #sentAt: LruMap<number>
  readonly #released = new AbortController()
  readonly #latest: Partial<Record<ScanKind, { readonly selector: string; readonly result: Promise<ScanResult> }>> = {}
  #waits = 0

  /** Returns the scans for a wait, and keeps their results until `ended` aborts. */
  static hold(client: KubeSender, namespace: string, ended: AbortSignal): EventScans {
    const ofClient = scansByClient.get(client) ?? { held: new Map(), sentAt: new LruMap(MAX_REMEMBERED_SCANS) }
    const scans: EventScans = ofClient.held.get(namespace) ?? new EventScans(client, namespace, ofClient.sentAt)
    scansByClient.set(client, ofClient)
    ofClient.held.set(namespace, scans)
    scans.#waits++
    onAbort(ended, () => {
      if (--scans.#waits > 0) return
      ofClient.held.delete(namespace)
      scans.#released.abort()
    })
    return scans
  }

  private constructor(client: KubeSender, namespace: string, sentAt: LruMap<number>) {
    this.#client = client
    this.#namespace = namespace
    this.#sentAt = sentAt
  }

  /** Returns a scan of the last minute that covers a field selector, or `undefined` if there is none and none is due. */
  read(selector: string): Promise<ScanResult> | undefined {
    const { own, shared } = this.#latest
    if (shared && !this.#isDue('shared')) return shared.result
    if (this.#isDue('own')) return this.#send('own', selector)
    if (own?.selector === selector) return own.result
    return this.#isDue('shared') ? this.#send('shared', '') : undefined
  }

  get #now(): number {
    return monotonicNow(this.#client.session.options.clock)
  }

  #isDue(kind: ScanKind): boolean {
    return this.#now - (this.#sentAt.get(`${kind} ${this.#namespace}`) ?? -Infinity) >= SCAN_INTERVAL_MS
  }

  #send(kind: ScanKind, selector: string): Promise<ScanResult> {
    const sentAt = this.#now
    this.#sentAt.set(`${kind} ${this.#namespace}`, sentAt)
    const reads = new BriefReads(this.#client, this.#namespace, this.#released.signal)
    const selectors = { fieldSelector: [selector, withoutRoutineEvents()].filter(Boolean).join(','), limit: MAX_EVENTS }
    const result = reads
      .find<Event>('v1', 'events', { selectors, sharedSelectors: undefined, matches: () => true })
      .then((events) => ({ events, isForbidden: reads.forbidden.size > 0, sentAt }))
      .finally(reads.end)
    this.#latest[kind] = { selector, result }
    return result
  }
}
