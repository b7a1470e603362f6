// Decides when a wait looks for obstacles, what each look may cost, and when to warn. It never ends the wait, because a
// Secret or a node may still arrive.
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { BriefReadsOptions, SharedLists } from '../status/cause/brief-reads.ts'
import { EventScans } from '../status/cause/event-scans.ts'
import { type Search, findCause, hasCauses } from '../status/cause/find-cause.ts'
import { permissionRemedy } from '../status/cause/judge.ts'
import { SHORT_MS } from '../status/cause/obstacle.ts'
import { StallMonitor } from '../status/stall-monitor.ts'
import type { TrackedObject } from './tracked-object.ts'

/**
 * The most objects that send lists in one check. If more are pending, they share namespace-wide lists, which for fewer
 * objects would mostly return unrelated items.
 */
const MAX_SENDERS = 8
/** No list of obstacles is complete, and lists can fail. This is also the default progress deadline of a Deployment. */
const PENDING_MS = 600_000

const lastSearches = /* @__PURE__ */ new WeakMap<object, Promise<boolean>>()

interface MonitoredWait<T extends KubeObject> extends Pick<TrackedObject<T>, 'ended' | 'fail'> {
  readonly targets: readonly TrackedObject<T>[]
  readonly timeoutMs: number | undefined
  /** Is called after each check, and replaces the warning. */
  readonly onCauses?: (() => void) | undefined
}

/** What a wait keeps about one namespace between its checks. */
interface NamespaceLists {
  readonly scans: EventScans
  readonly forbidden: Set<string>
}

/** Returns a monitor that warns once of a lasting obstacle, or `undefined` if it could have nothing to report. */
export function obstacleMonitor<T extends KubeObject>(
  client: KubeSender,
  { ended, fail, targets, timeoutMs, onCauses }: MonitoredWait<T>,
): StallMonitor | undefined {
  const { session } = client
  let warnsIfPending = timeoutMs === undefined && !onCauses
  const searchable = targets.filter(({ resource }) => hasCauses(resource))
  if (searchable.length === 0 && !warnsIfPending) return undefined
  const namespaces = new Map<string, NamespaceLists>()
  for (const namespace of new Set(searchable.map(({ resource }) => resource.namespace)))
    namespaces.set(namespace, { scans: EventScans.hold(client, namespace, ended), forbidden: new Set() })

  const { clock } = session.options
  /** The number of the last check in which each object could send all of its lists. */
  const turns = new Map<TrackedObject<T>, number>()
  let checks = 0

  /** Returns the objects whose obstacle deserves a warning. */
  const examineAll = async (): Promise<TrackedObject<T>[]> => {
    const [number, now] = [++checks, monotonicNow(clock)]
    // An object that is about to warn goes first, and then the one that has waited longest for its turn.
    const isDue = ({ obstacle }: TrackedObject<T>): number => Number(!onCauses && obstacle.stall.isOverdue(now))
    const pending = searchable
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
      const lists = { ...namespaces.get(target.resource.namespace)!, shared, maySend }
      const isOverdue = await inTurn(session, () => examine(target, ended, lists))
      if (!wasRefused) turns.set(target, number)
      return isOverdue ? [target] : []
    })
    return (await Promise.all(results)).flat()
  }

  const warn = (message: string): void => logWarning(session, 'blocked wait', message)
  const check = async (): Promise<string | undefined> => {
    const overdue = await examineAll()
    if (ended.aborted) return undefined
    if (onCauses) return void onCauses()
    const blocked = targets.find((target) => overdue.includes(target) && target.obstacle.cause)
    if (blocked)
      return `FreshRead: ${blocked.diagnosis.subject} is blocked, and the wait continues. ${blocked.obstacle.cause}`
    const now = monotonicNow(clock)
    const stalled = warnsIfPending ? targets.filter(({ obstacle }) => obstacle.pendingMs(now) >= PENDING_MS) : []
    const target = stalled.find(({ obstacle }) => obstacle.cause) ?? stalled[0]
    if (!target) return undefined
    warnsIfPending = false
    const warning = pendingWarning(target, namespaces.get(target.resource.namespace))
    // A returned warning ends the checks, but a slow start may still be followed by an obstacle.
    return searchable.length > 0 ? void warn(warning) : warning
  }
  return new StallMonitor({ clock, ended, fail, check, warn })
}

/** Searches one object, and returns whether it has found an obstacle that deserves a warning. Never rejects. */
async function examine<T extends KubeObject>(
  { resource, obstacle: { object, stall } }: TrackedObject<T>,
  ended: AbortSignal,
  { scans, ...lists }: NamespaceLists & BriefReadsOptions,
): Promise<boolean> {
  if (!object || ended.aborted) return false
  const now = monotonicNow(resource.client.session.options.clock)
  // A shared scan can be a minute old, and shows an obstacle only up to that time.
  let scannedAt = now
  const readEvents: Search['readEvents'] = (reads, query, need) => {
    const isJustified = need === 'urgent' || (need === 'cause' && now - stall.since >= SHORT_MS)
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
  stall.record(object, verdict, now)
  return !!verdict.obstacle && stall.isOverdue(verdict.obstacle.isOnlyInEvents ? scannedAt : now)
}

function pendingWarning<T extends KubeObject>(
  { diagnosis, obstacle }: TrackedObject<T>,
  lists?: NamespaceLists,
): string {
  const problem = `${diagnosis.subject} is still pending after ten minutes (${diagnosis.state ?? 'no response yet'})`
  const cause = obstacle.cause || (lists && permissionRemedy(lists.forbidden))
  const remedy = 'Set "timeoutMs" to limit the wait, or pass Infinity to omit this warning'
  return `FreshRead: ${[problem, cause, remedy].filter(Boolean).join('. ')}`
}

/** Runs a session's searches one after another, so that many waits do not take the server's seats from the program. */
function inTurn(session: object, search: () => Promise<boolean>): Promise<boolean> {
  const result = lastSearches.get(session)?.then(search) ?? search()
  lastSearches.set(session, result)
  return result
}
