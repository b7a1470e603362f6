import { linesOf } from '../history/lines.ts'
import { Watched, type WatchEvent } from '../history/watched.ts'
import type { Try } from './network.ts'
import { nameOf, type Person } from './person.ts'
import type { Floor } from './promise.ts'
import { checkList } from './reads.ts'
import { collectionOf, watchRequest } from './requests.ts'
import type { Step } from './script.ts'

/** Opens a watch and checks every event until the watch ends. */
export async function watch(
  person: Person,
  step: Extract<Step, { do: 'watch' }>,
  signal: AbortSignal,
  hasWatchList: boolean,
): Promise<void> {
  const { story } = person
  const collection = collectionOf(step.target)
  const prefix = `${collection}${step.target.namespace}/`
  const wanted = watchRequest(step, person.lists.get(prefix) ?? '')
  // The session pins only a watch that has `sendInitialEvents` and `resourceVersion=0`.
  const pinned = step.initial && step.from === '0'
  // Without WatchList, a watch with no resourceVersion starts from the cache as it is.
  const consistent = step.from === '' && hasWatchList
  const asking = person.asks(wanted, consistent, pinned ? person.promised?.ofList(collection, prefix) : undefined)
  const firstTry = person.tries.length
  const given = await person.open({ ...wanted, signal }, asking)
  if (!given) return
  const one = person.tryOf(given)
  const isExempt = pinned && isStalledWatch(one, person.tries.slice(firstTry, one.id))
  const from = step.from === 'known' ? Number(one.resourceVersion) : 0
  const watched = new Watched(one.history, collection, prefix, from || undefined)
  try {
    if (given.status !== 200) return void (await given.text())
    for await (const lines of linesOf(given.chunks())) {
      if (person.isOutdated(one) || person.isOutdated(asking)) return
      for (const text of lines) {
        const event = JSON.parse(text) as WatchEvent
        const line = story.tell(`${person.name} (${asking.line}): ${event.type} ${nameOf(event.object)}`)
        if (event.type === 'ERROR') return
        story.counts.events++
        const wrong = hasWatchList ? watched.take(event) : watched.takeUnmarked(event)
        if (wrong !== undefined) return story.fail('server', line, wrong)

        const { name, resourceVersion } = event.object.metadata!
        const shown: Floor = { revision: Number(resourceVersion), guarantee: 'monotonic reads', line }
        if (event.type !== 'BOOKMARK') {
          person.promised?.version(collection, prefix + name!, shown)
          person.seen.set(prefix + name!, resourceVersion!)
        } else if (watched.revision !== undefined) {
          if (!isExempt) checkList(person, one.history, prefix, shown.revision, asking, line)
          person.promised?.list(collection, prefix, true, shown)
          person.lists.set(prefix, resourceVersion!)
        }
      }
    }
  } catch (error) {
    story.tell(`${person.name} (${asking.line}): the watch broke, ${String(error)}`)
  }
}

/**
 * Whether a watch kept `resourceVersion=0` because the session's probe timed out in the server's cache. This is the
 * only exception to the guarantees. The session's writes then arrive after the initial events, and none may be skipped.
 */
function isStalledWatch(watchTry: Try, sinceCall: readonly Try[]): boolean {
  const [target] = watchTry.request.split('?')
  const isFailedProbe = ({ request, status, answeredAt }: Try): boolean =>
    request.startsWith(`${target}?`) &&
    request.includes('freshread=probe') &&
    status === 504 &&
    answeredAt !== undefined
  return watchTry.resourceVersion === '0' && sinceCall.some(isFailedProbe)
}
