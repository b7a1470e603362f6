import { type Network, WRITE } from './network.ts'
import type { Person } from './person.ts'
import type { Floor } from './promise.ts'
import { collectionOf, keyOf, writeRequest } from './requests.ts'
import type { Step } from './script.ts'

/**
 * Sends a write with the ID `mark`, checks that no unsafe retry happened, and records what later reads must reflect.
 */
export async function write(
  person: Person,
  step: Extract<Step, { do: 'write' }>,
  signal: AbortSignal,
  network: Network,
  mark: number,
): Promise<void> {
  const { promised, story } = person
  const key = keyOf(step.target)
  const collection = collectionOf(step.target)
  const wanted = writeRequest(step, mark, person.seen.get(key) ?? '')
  const asking = person.asks(wanted)
  const headers = { ...wanted.headers, [WRITE]: String(mark) }
  const answer = await person.send({ ...wanted, headers, signal }, asking)
  story.counts.writes++
  const line = story.lines.length
  const tries = network.tries.filter((one) => one.write === String(mark))
  if (tries.slice(0, -1).some(({ open }) => open)) {
    story.fail('monotonic writes', line, 'a write that may have happened was sent again')
  }
  const last = tries.at(-1)
  if (!promised || !last || person.isOutdated(asking) || person.isOutdated(last) || step.how === 'dry run') return

  if (answer && (answer.status === 404 || answer.status === 409)) {
    return promised.unversioned(key, { revision: last.arrivedAt, guarantee: 'writes follow reads', line })
  }
  if (last.answeredAt === undefined || last.status >= 300) return
  const own = (revision: number): Floor => ({ revision, guarantee: 'read your writes', line })
  const version =
    answer && answer.status < 300 && answer.body.kind !== 'Status' && answer.body.metadata?.resourceVersion
  if (version && step.how !== 'delete all') {
    person.seen.set(key, version)
    promised.version(collection, key, own(Number(version)))
  }
  // Later reads must also reflect a write whose response was lost or had no version, so look it up in storage.
  const written = step.how === 'delete all' ? last.history.keys(`${collection}${step.target.namespace}/`) : [key]
  for (const each of written) {
    const change = last.history.firstChange(each, last.arrivedAt, last.answeredAt)
    if (change) promised.unversioned(each, own(change.revision))
  }
}
