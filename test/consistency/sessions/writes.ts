import { type Network, WRITE_ID_HEADER } from './network.ts'
import type { User } from './user.ts'
import type { Floor } from './guarantees.ts'
import { collectionOf, keyOf, writeRequest } from './requests.ts'
import type { Step } from './script.ts'

/**
 * Sends a write with the ID `mark`, checks that no unsafe retry happened, and records what later reads must reflect.
 */
export async function write(
  user: User,
  step: Extract<Step, { do: 'write' }>,
  signal: AbortSignal,
  network: Network,
  mark: number,
): Promise<void> {
  const { floors, log } = user
  const key = keyOf(step.target)
  const collection = collectionOf(step.target)
  const spec = writeRequest(step, mark, user.seen.get(key) ?? '')
  const pending = user.beginRequest(spec)
  const headers = { ...spec.headers, [WRITE_ID_HEADER]: String(mark) }
  const response = await user.send({ ...spec, headers, signal }, pending)
  log.counts.writes++
  const line = log.lines.length
  const attempts = network.attempts.filter((attempt) => attempt.write === String(mark))
  if (attempts.slice(0, -1).some(({ open }) => open)) {
    log.fail('monotonic writes', line, 'a write that may have happened was sent again')
  }
  const last = attempts.at(-1)
  if (!floors || !last || user.isOutdated(pending) || user.isOutdated(last)) return

  if (response && (response.status === 404 || response.status === 409)) {
    return floors.unversioned(key, { revision: last.arrivedAt, guarantee: 'writes follow reads', line })
  }
  if (last.respondedAt === undefined || last.status >= 300) return
  const own = (revision: number): Floor => ({ revision, guarantee: 'read your writes', line })
  const version =
    response && response.status < 300 && response.body.kind !== 'Status' && response.body.metadata?.resourceVersion
  if (version && step.how !== 'delete all') {
    user.seen.set(key, version)
    floors.version(collection, key, own(Number(version)))
  }
  // Later reads must also reflect a write whose response was lost or had no version, so look it up in storage.
  const written = step.how === 'delete all' ? last.history.keys(`${collection}${step.target.namespace}/`) : [key]
  // An object that survives a write with its earlier version was not changed by it, so any change is another client's.
  const keptVersion = step.how !== 'delete all' && Boolean(version) && Number(version) <= last.arrivedAt
  for (const each of written) {
    const change = last.history.firstChange(each, last.arrivedAt, last.respondedAt)
    if (change && !(keptVersion && change.object)) floors.unversioned(each, own(change.revision))
  }
}
