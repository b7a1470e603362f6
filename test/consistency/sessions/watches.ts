import { linesOf } from '../history/lines.ts'
import { WatchChecker, type WatchEvent } from '../history/watch-checker.ts'
import type { Attempt } from './network.ts'
import { nameOf, type User } from './user.ts'
import type { Floor } from './guarantees.ts'
import { checkList } from './reads.ts'
import { collectionOf, watchRequest } from './requests.ts'
import type { Step } from './script.ts'

/** Opens a watch and checks every event until the watch ends. */
export async function watch(
  user: User,
  step: Extract<Step, { do: 'watch' }>,
  signal: AbortSignal,
  hasWatchList: boolean,
): Promise<void> {
  const { log } = user
  const collection = collectionOf(step.target)
  const prefix = `${collection}${step.target.namespace}/`
  const spec = watchRequest(step, user.lists.get(prefix) ?? '')
  // The session replaces a watch's resourceVersion only if it is 0 and the watch has `sendInitialEvents`.
  const pinned = step.initial && step.from === '0'
  // Without WatchList, a watch with no resourceVersion starts from the cache as it is.
  const consistent = step.from === '' && hasWatchList
  const pending = user.beginRequest(spec, consistent, pinned ? user.floors?.ofList(collection, prefix) : undefined)
  const firstAttempt = user.attempts.length
  const response = await user.open({ ...spec, signal }, pending)
  if (!response) return
  const attempt = user.attemptOf(response)
  const isExempt = pinned && isStalledWatch(attempt, user.attempts.slice(firstAttempt, attempt.id))
  const from = step.from === 'known' ? Number(attempt.resourceVersion) : 0
  const checker = new WatchChecker(attempt.history, collection, prefix, from || undefined)
  try {
    if (response.status !== 200) return void (await response.text())
    for await (const lines of linesOf(response.chunks())) {
      if (user.isOutdated(attempt) || user.isOutdated(pending)) return
      for (const text of lines) {
        const event = JSON.parse(text) as WatchEvent
        const line = log.append(`${user.name} (${pending.line}): ${event.type} ${nameOf(event.object)}`)
        if (event.type === 'ERROR') return
        log.counts.events++
        const wrong = hasWatchList ? checker.check(event) : checker.checkUnmarked(event)
        if (wrong !== undefined) return log.fail('server', line, wrong)

        const { name, resourceVersion } = event.object.metadata!
        const shown: Floor = { revision: Number(resourceVersion), guarantee: 'monotonic reads', line }
        if (event.type !== 'BOOKMARK') {
          user.floors?.version(collection, prefix + name!, shown)
          user.seen.set(prefix + name!, resourceVersion!)
        } else if (checker.revision !== undefined) {
          if (!isExempt) checkList(user, attempt.history, prefix, shown.revision, pending, line)
          user.floors?.list(collection, prefix, true, shown)
          user.lists.set(prefix, resourceVersion!)
        }
      }
    }
  } catch (error) {
    log.append(`${user.name} (${pending.line}): the watch broke, ${String(error)}`)
  }
}

/**
 * Whether the session left a watch at `resourceVersion=0`, because its probe found the server's cache stalled. Such a
 * watch may start with a stale state, which is the only exception to the guarantees. It must still deliver all of the
 * session's writes as later events.
 */
function isStalledWatch(watchAttempt: Attempt, sinceCall: readonly Attempt[]): boolean {
  const [target] = watchAttempt.request.split('?')
  const isFailedProbe = ({ request, status, respondedAt }: Attempt): boolean =>
    request.startsWith(`${target}?`) &&
    request.includes('freshread=probe') &&
    status === 504 &&
    respondedAt !== undefined
  return watchAttempt.resourceVersion === '0' && sinceCall.some(isFailedProbe)
}
