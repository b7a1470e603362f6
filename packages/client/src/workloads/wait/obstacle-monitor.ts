// Decides when a wait warns of an obstacle. It never ends the wait, because a Secret or a node may still arrive.
//
// It warns after one minute of an image that cannot be pulled, a container that cannot be configured, a missing Secret
// or ConfigMap, or a paused Deployment with too few updated replicas. It warns after five minutes of a crashing
// container, a failing readiness probe, an unschedulable or rejected pod, or a warning Event of a new pod or an unbound
// claim.
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { hasCauses } from '../status/cause/find-cause.ts'
import { ObstacleTimer } from '../status/obstacle-timer.ts'
import { ObstacleSearches } from './obstacle-searches.ts'
import { blockedWarning, pendingWarning } from './obstacle-warnings.ts'
import type { TrackedObject } from './tracked-object.ts'

/** No list of obstacles is complete, and lists can fail. This is also the default progress deadline of a Deployment. */
const PENDING_MS = 600_000

interface MonitoredWait<T extends KubeObject> extends Pick<TrackedObject<T>, 'ended' | 'fail'> {
  readonly targets: readonly TrackedObject<T>[]
  readonly timeoutMs: number | undefined
  /** Is called after each check, and replaces the warning. */
  readonly onCauses?: (() => void) | undefined
}

/** Returns a timer that warns once of a lasting obstacle, or `undefined` if it could have nothing to report. */
export function obstacleMonitor<T extends KubeObject>(
  client: KubeSender,
  { ended, fail, targets, timeoutMs, onCauses }: MonitoredWait<T>,
): ObstacleTimer | undefined {
  const { session } = client
  let warnsIfPending = timeoutMs === undefined && !onCauses
  const searchable = targets.filter(({ resource }) => hasCauses(resource))
  if (searchable.length === 0 && !warnsIfPending) return undefined
  const searches = new ObstacleSearches(client, searchable, ended)
  const { clock } = session.options

  const warn = (message: string): void => logWarning(session, 'blocked wait', message)
  const check = async (): Promise<string | undefined> => {
    const warnable = await searches.examineAll(!onCauses)
    if (ended.aborted) return undefined
    if (onCauses) return void onCauses()
    const blocked = targets.find((target) => warnable.includes(target) && target.obstacle.cause)
    if (blocked) return blockedWarning(blocked)
    const now = monotonicNow(clock)
    const pending = warnsIfPending ? targets.filter(({ obstacle }) => obstacle.pendingMs(now) >= PENDING_MS) : []
    const target = pending.find(({ obstacle }) => obstacle.cause) ?? pending[0]
    if (!target) return undefined
    warnsIfPending = false
    const warning = pendingWarning(target, searches.forbiddenIn(target.resource.namespace))
    // A returned warning ends the checks, but a slow start may still be followed by an obstacle.
    return searchable.length > 0 ? void warn(warning) : warning
  }
  return new ObstacleTimer({ clock, ended, fail, check, warn })
}
