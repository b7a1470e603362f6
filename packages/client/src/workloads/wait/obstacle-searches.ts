// Limits the lists that a wait's searches for obstacles may send.
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { monotonicNow } from '../../lib/clock.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { BriefReadsOptions, SharedLists } from '../status/cause/brief-reads.ts'
import { EventScans } from '../status/cause/event-scans.ts'
import { type Search, findCause } from '../status/cause/find-cause.ts'
import { SHORT_MS } from '../status/cause/obstacle.ts'
import type { TrackedObject } from './tracked-object.ts'

/**
 * The most objects that send lists in one check. If more are pending, they share namespace-wide lists, which for fewer
 * objects would mostly return unrelated items.
 */
const MAX_SENDERS = 8

const lastSearches = /* @__PURE__ */ new WeakMap<object, Promise<boolean>>()

/** What a wait keeps about one namespace between its checks. */
interface NamespaceLists {
  readonly scans: EventScans
  readonly forbidden: Set<string>
}

/** The searches of one wait. */
export class ObstacleSearches<T extends KubeObject> {
  readonly #session: KubeSender['session']
  readonly #targets: readonly TrackedObject<T>[]
  readonly #ended: AbortSignal
  readonly #namespaces = new Map<string, NamespaceLists>()
  /** The number of the last check in which each object could send all of its lists. */
  readonly #turns = new Map<TrackedObject<T>, number>()
  #checks = 0

  constructor(client: KubeSender, targets: readonly TrackedObject<T>[], ended: AbortSignal) {
    this.#session = client.session
    this.#targets = targets
    this.#ended = ended
    for (const namespace of new Set(targets.map(({ resource }) => resource.namespace)))
      this.#namespaces.set(namespace, { scans: EventScans.hold(client, namespace, ended), forbidden: new Set() })
  }

  /** The resources that the caller may not list in a namespace. */
  forbiddenIn(namespace: string): Set<string> | undefined {
    return this.#namespaces.get(namespace)?.forbidden
  }

  /** Searches the pending objects, and returns those whose obstacle deserves a warning. */
  async examineAll(willWarn: boolean): Promise<TrackedObject<T>[]> {
    const turns = this.#turns
    const [number, now] = [++this.#checks, monotonicNow(this.#session.options.clock)]
    // An object that is about to warn goes first, and then the one that has waited longest for its turn.
    const isDue = ({ obstacle }: TrackedObject<T>): number => Number(willWarn && obstacle.verdicts.needsWarning(now))
    const pending = this.#targets
      .filter(({ obstacle }) => obstacle.object)
      .sort((a, b) => isDue(b) - isDue(a) || (turns.get(a) ?? 0) - (turns.get(b) ?? 0))
    const shared: SharedLists | undefined = pending.length > MAX_SENDERS ? new Map() : undefined
    const senders = new Set<object>()
    const results = pending.map(async (target) => {
      let wasRefused = false
      const maySend = (): boolean => {
        if (senders.size < MAX_SENDERS) senders.add(target)
        wasRefused = !senders.has(target)
        return !wasRefused
      }
      const lists = { ...this.#namespaces.get(target.resource.namespace)!, shared, maySend }
      const needsWarning = await inTurn(this.#session, () => examine(target, this.#ended, lists))
      if (!wasRefused) turns.set(target, number)
      return needsWarning ? [target] : []
    })
    return (await Promise.all(results)).flat()
  }
}

/** Searches one object, and returns whether it has found an obstacle that deserves a warning. Never rejects. */
async function examine<T extends KubeObject>(
  { resource, obstacle: { object, verdicts } }: TrackedObject<T>,
  ended: AbortSignal,
  { scans, ...lists }: NamespaceLists & BriefReadsOptions,
): Promise<boolean> {
  if (!object || ended.aborted) return false
  const now = monotonicNow(resource.client.session.options.clock)
  // A shared scan can be a minute old, and shows an obstacle only up to that time.
  let scannedAt = now
  const readEvents: Search['readEvents'] = (reads, query, need) => {
    const isJustified = need === 'urgent' || (need === 'cause' && now - verdicts.since >= SHORT_MS)
    if (!isJustified || ended.aborted) return undefined
    return scans.find(reads, query).then(([events, sentAt]) => {
      scannedAt = Math.min(scannedAt, sentAt)
      return events
    })
  }
  const verdict = await findCause(resource, object, ended, {
    ...lists,
    seeks: 'obstacle',
    freshness: 'cached',
    readEvents,
  })
  verdicts.record(object, verdict, now)
  return !!verdict.obstacle && verdicts.needsWarning(verdict.obstacle.isOnlyInEvents ? scannedAt : now)
}

/** Runs a session's searches one after another, so that many waits do not take the server's seats from the program. */
function inTurn(session: object, search: () => Promise<boolean>): Promise<boolean> {
  const result = lastSearches.get(session)?.then(search) ?? search()
  lastSearches.set(session, result)
  return result
}
