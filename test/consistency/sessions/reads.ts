import type { StoredObject, Selected, StorageHistory } from '../history/storage-history.ts'
import type { Attempt } from './network.ts'
import { type ParsedResponse, type PendingRequest, type Meta, nameOf, type User } from './user.ts'
import type { Floor } from './guarantees.ts'
import { collectionOf, getRequest, keyOf, listRequest, selects } from './requests.ts'
import type { Step } from './script.ts'

/** Sends a GET and checks its response. */
export async function get(user: User, step: Extract<Step, { do: 'get' }>, signal: AbortSignal): Promise<void> {
  const { floors, log } = user
  const key = keyOf(step.target)
  const spec = getRequest(step)
  const pending = user.beginRequest(spec, step.version === '', floors?.ofObject(key))
  const response = await user.send({ ...spec, signal }, pending)
  if (!response) return
  const { status, body, attempt, line } = response
  log.counts.reads++
  if (status !== 200 && status !== 404) return refused(user, response)
  if (user.isOutdated(pending) || user.isOutdated(attempt)) return
  const shown = status === 404 ? undefined : (body.rows?.[0]?.object ?? body).metadata!.resourceVersion!
  const version = shown === undefined ? undefined : Number(shown)
  const { history } = attempt
  const oldestAllowed = oldestAllowedRevision(attempt)
  const seenAt = history.firstIn(key, version, oldestAllowed, attempt.respondedAt!)
  if (seenAt === undefined) {
    return log.fail(
      'server',
      line,
      `${key} was not ${shown === undefined ? 'gone' : `in ${shown}`} from ${oldestAllowed} on`,
    )
  }
  const { floor } = pending
  if (
    floor &&
    history.firstIn(key, version, Math.max(oldestAllowed, floor.revision), attempt.respondedAt!) === undefined
  ) {
    tooOld(user, line, floor, `${step.target.name} in ${shown ?? 'no version'}`)
  }
  if (shown === undefined) return floors?.unversioned(key, { revision: seenAt, guarantee: 'monotonic reads', line })
  user.seen.set(key, shown)
  floors?.version(collectionOf(step.target), key, { revision: version!, guarantee: 'monotonic reads', line })
}

/** Sends a LIST, page by page, and checks the responses. */
export async function list(user: User, step: Extract<Step, { do: 'list' }>, signal: AbortSignal): Promise<void> {
  const { floors, log } = user
  const collection = collectionOf(step.target)
  const prefix = step.everywhere ? collection : `${collection}${step.target.namespace}/`
  const first = listRequest(step)
  const pending = user.beginRequest(first, step.version === '', floors?.ofList(collection, prefix))
  const items: Meta[] = []
  let revision: number | undefined
  let next: string | undefined
  do {
    const spec = next === undefined ? first : listRequest(step, next)
    const response = await user.send({ ...spec, signal }, pending)
    if (!response) return
    const { status, body, attempt, line } = response
    log.counts.reads++
    if (status !== 200) return refused(user, response)
    if (user.isOutdated(pending) || user.isOutdated(attempt)) return
    const found = Number(body.metadata!.resourceVersion)
    if (revision === undefined) {
      revision = found
      checkList(user, attempt.history, prefix, found, pending, line, selects(step))
      if (found < oldestAllowedRevision(attempt))
        log.fail('server', line, `a list at ${found} where ${oldestAllowedRevision(attempt)} was asked for`)
    } else if (found !== revision) return log.fail('server', line, `a page at ${found} after one at ${revision}`)

    items.push(...(body.items ?? (body.rows ?? []).map(({ object }) => object)))
    next = body.metadata!.continue || undefined
    const stored = attempt.history.list(prefix, revision, selects(step))
    const expected = (next === undefined ? stored : stored.slice(0, items.length)).map(nameOfStored).join()
    const given = items.map(nameOf).join()
    if (given !== expected) return log.fail('server', line, `at ${revision} there was ${expected}, not ${given}`)

    const whole = step.selector === '' && next === undefined
    const floor: Floor = { revision, guarantee: 'monotonic reads', line }
    floors?.list(collection, prefix, whole, floor)
    if (whole) user.lists.set(prefix, String(revision))
    for (const { metadata } of items) {
      const key = `${collection}${metadata!.namespace}/${metadata!.name}`
      user.seen.set(key, metadata!.resourceVersion!)
      floors?.object(key, { ...floor, revision: Number(metadata!.resourceVersion) })
    }
  } while (next !== undefined)
}

/** Reports a violation if a list at revision `found` misses a change that the session requires. */
export function checkList(
  user: User,
  history: StorageHistory,
  prefix: string,
  found: number,
  { floor }: PendingRequest,
  line: number,
  selected?: Selected,
): void {
  const [missed] = floor && found < floor.revision ? history.events(prefix, found, floor.revision, selected) : []
  if (missed) tooOld(user, line, floor!, `${missed.type} ${missed.key}@${missed.revision} is missed at ${found}`)
}

/** The oldest revision that a correct server may return: the requested version, or else the revision on arrival. */
const oldestAllowedRevision = ({ resourceVersion, arrivedAt }: Attempt): number =>
  resourceVersion === '' ? arrivedAt : Number(resourceVersion)

function tooOld({ log }: User, line: number, { guarantee, revision, line: since }: Floor, what: string): void {
  log.fail(guarantee, line, `${what}, though line ${since} had ${revision}`)
}

/** Reports a 400 or 422, because a session must never turn a valid request into an invalid one. */
function refused({ name, log }: User, { status, line }: ParsedResponse): void {
  if (status === 400 || status === 422) log.fail('server', line, `${name} was refused with ${status}`)
}

const nameOfStored = ({ key, revision }: StoredObject): string => `${key.split('/').slice(-2).join('/')}@${revision}`
