// Looks for the obstacles of a wait's pending objects. It only reports them, because a Secret or a node may still arrive.
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { SharedLists } from '../status/brief-reads.ts'
import { EventScans } from '../status/event-scans.ts'
import { hasCauses, permissionRemedy } from '../status/failure-cause.ts'
import { StallMonitor } from '../status/stall-monitor.ts'
import type { TrackedObject } from './tracked-object.ts'

/**
 * The most objects that send lists in one check. If more are pending, they share namespace-wide lists, which for fewer
 * objects would mostly return unrelated items.
 */
const MAX_SENDERS = 8
/** No list of obstacles is complete, and lists can fail. This is also the default progress deadline of a Deployment. */
const PENDING_MS = 600_000

const lastSearches = /* @__PURE__ */ new WeakMap<object, Promise<void>>()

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

  const search = async (now: number): Promise<void> => {
    const isDue = ({ obstacle }: TrackedObject<T>): number => Number(!onCauses && obstacle.dueAt <= now)
    const pending = searchable
      .filter(({ obstacle }) => obstacle.needsSearch)
      .sort((a, b) => isDue(b) - isDue(a) || a.obstacle.examinedAt - b.obstacle.examinedAt)
    const sharing = pending.length > MAX_SENDERS ? [...namespaces.keys()] : []
    const shared = new Map<string, SharedLists>(sharing.map((namespace) => [namespace, new Map()]))
    const senders = new Set<object>()
    const searches = pending.map(({ obstacle, resource: { namespace } }) => {
      const { scans, forbidden } = namespaces.get(namespace)!
      const lists = {
        forbidden,
        shared: shared.get(namespace),
        scan: (selector: string) => scans.read(selector),
        maySend: () => (senders.size < MAX_SENDERS ? senders.add(obstacle) : senders).has(obstacle),
      }
      return inTurn(session, () => obstacle.examine(now, ended, lists))
    })
    await Promise.all(searches)
  }

  const warn = (message: string): void => logWarning(session, 'blocked wait', message)
  const check = async (now: number): Promise<string | undefined> => {
    await search(now)
    if (ended.aborted) return undefined
    if (onCauses) return void onCauses()
    const blocked = targets.find(({ obstacle }) => obstacle.isBlocked(now))
    if (blocked)
      return `FreshRead: ${blocked.diagnosis.subject} is blocked, and the wait continues. ${blocked.obstacle.cause}`
    const stalled = warnsIfPending ? targets.filter(({ obstacle }) => obstacle.pendingMs >= PENDING_MS) : []
    const target = stalled.find(({ obstacle }) => obstacle.cause) ?? stalled[0]
    if (!target) return undefined
    warnsIfPending = false
    const warning = pendingWarning(target, namespaces.get(target.resource.namespace))
    // A returned warning ends the checks, but a slow start may still be followed by an obstacle.
    return searchable.length > 0 ? void warn(warning) : warning
  }
  return new StallMonitor({ clock: session.options.clock, ended, fail, check, warn })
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
function inTurn(session: object, search: () => Promise<void>): Promise<void> {
  const result = lastSearches.get(session)?.then(search) ?? search()
  lastSearches.set(session, result)
  return result
}
