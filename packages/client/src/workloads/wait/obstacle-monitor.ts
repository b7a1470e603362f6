// Looks for the obstacles of a wait's pending objects. It only reports them, because a Secret or a node may still arrive.
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { hasCauses } from '../status/failure-cause.ts'
import { StallMonitor } from '../status/stall-monitor.ts'
import type { TrackedObject } from './tracked-object.ts'

/** The most objects that one check examines. A search sends up to four lists. */
const MAX_SEARCHES = 8

const lastSearches = /* @__PURE__ */ new WeakMap<object, Promise<boolean>>()

/**
 * Returns a monitor that calls `onCauses` after each check, or else warns once of a lasting obstacle. Returns `undefined`
 * if no target has a kind that a search can explain.
 */
export function obstacleMonitor<T extends KubeObject>(
  { session }: KubeSender,
  { ended, fail }: Pick<TrackedObject<T>, 'ended' | 'fail'>,
  targets: readonly TrackedObject<T>[],
  onCauses?: () => void,
): StallMonitor | undefined {
  if (!targets.some(({ resource }) => hasCauses(resource))) return undefined
  const check = async (now: number): Promise<string | undefined> => {
    const isDue = ({ obstacle }: TrackedObject<T>): number => Number(!onCauses && obstacle.dueAt <= now)
    const chosen = targets
      .filter(({ obstacle }) => obstacle.needsSearch)
      .sort((a, b) => isDue(b) - isDue(a) || a.obstacle.examinedAt - b.obstacle.examinedAt)
      .slice(0, MAX_SEARCHES)
    const areConfirmed = await Promise.all(
      chosen.map(({ obstacle }) => inTurn(session, () => obstacle.examine(now, ended))),
    )
    if (!ended.aborted) onCauses?.()
    const blocked = chosen.find((target, at) => areConfirmed[at] && isDue(target) && target.obstacle.cause)
    return (
      blocked && `FreshRead: ${blocked.diagnosis.subject} is blocked, and the wait continues. ${blocked.obstacle.cause}`
    )
  }
  const warn = (message: string): void => logWarning(session, 'blocked wait', message)
  return new StallMonitor({ clock: session.options.clock, ended, fail, check, warn })
}

/** Runs a session's searches one after another, so that many waits do not take the server's seats from the program. */
function inTurn(session: object, search: () => Promise<boolean>): Promise<boolean> {
  const result = lastSearches.get(session)?.then(search) ?? search()
  lastSearches.set(session, result)
  return result
}
