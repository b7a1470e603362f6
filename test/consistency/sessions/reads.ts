import type { Held, Selected, StorageHistory } from '../history/storage-history.ts'
import type { Try } from './network.ts'
import { type Answer, type Asking, type Meta, nameOf, type Person } from './person.ts'
import type { Floor } from './promise.ts'
import { collectionOf, getRequest, keyOf, listRequest, selects } from './requests.ts'
import type { Step } from './script.ts'

/** Sends a GET and checks its response. */
export async function get(person: Person, step: Extract<Step, { do: 'get' }>, signal: AbortSignal): Promise<void> {
  const { promised, story } = person
  const key = keyOf(step.target)
  const wanted = getRequest(step)
  const asking = person.asks(wanted, step.version === '', promised?.ofObject(key))
  const answer = await person.send({ ...wanted, signal }, asking)
  if (!answer) return
  const { status, body, one, line } = answer
  story.counts.reads++
  if (status !== 200 && status !== 404) return refused(person, answer)
  if (person.isOutdated(asking) || person.isOutdated(one)) return
  const shown = status === 404 ? undefined : (body.rows?.[0]?.object ?? body).metadata!.resourceVersion!
  const version = shown === undefined ? undefined : Number(shown)
  const { history } = one
  const sure = sureOf(one)
  const seenAt = history.firstIn(key, version, sure, one.answeredAt!)
  if (seenAt === undefined) {
    return story.fail('server', line, `${key} was not ${shown === undefined ? 'gone' : `in ${shown}`} from ${sure} on`)
  }
  const { floor } = asking
  if (floor && history.firstIn(key, version, Math.max(sure, floor.revision), one.answeredAt!) === undefined) {
    tooOld(person, line, floor, `${step.target.name} in ${shown ?? 'no version'}`)
  }
  if (shown === undefined) return promised?.unversioned(key, { revision: seenAt, guarantee: 'monotonic reads', line })
  person.seen.set(key, shown)
  promised?.version(collectionOf(step.target), key, { revision: version!, guarantee: 'monotonic reads', line })
}

/** Sends a LIST, page by page, and checks the responses. */
export async function list(person: Person, step: Extract<Step, { do: 'list' }>, signal: AbortSignal): Promise<void> {
  const { promised, story } = person
  const collection = collectionOf(step.target)
  const prefix = step.everywhere ? collection : `${collection}${step.target.namespace}/`
  const first = listRequest(step)
  const asking = person.asks(first, step.version === '', promised?.ofList(collection, prefix))
  const items: Meta[] = []
  let revision: number | undefined
  let next: string | undefined
  do {
    const wanted = next === undefined ? first : listRequest(step, next)
    const answer = await person.send({ ...wanted, signal }, asking)
    if (!answer) return
    const { status, body, one, line } = answer
    story.counts.reads++
    if (status !== 200) return refused(person, answer)
    if (person.isOutdated(asking) || person.isOutdated(one)) return
    const found = Number(body.metadata!.resourceVersion)
    if (revision === undefined) {
      revision = found
      checkList(person, one.history, prefix, found, asking, line, selects(step))
      if (found < sureOf(one)) story.fail('server', line, `a list at ${found} where ${sureOf(one)} was asked for`)
    } else if (found !== revision) return story.fail('server', line, `a page at ${found} after one at ${revision}`)

    items.push(...(body.items ?? (body.rows ?? []).map(({ object }) => object)))
    next = body.metadata!.continue || undefined
    const held = one.history.list(prefix, revision, selects(step))
    const expected = (next === undefined ? held : held.slice(0, items.length)).map(nameOfHeld).join()
    const given = items.map(nameOf).join()
    if (given !== expected) return story.fail('server', line, `at ${revision} there was ${expected}, not ${given}`)

    const whole = step.selector === '' && next === undefined
    const floor: Floor = { revision, guarantee: 'monotonic reads', line }
    promised?.list(collection, prefix, whole, floor)
    if (whole) person.lists.set(prefix, String(revision))
    for (const { metadata } of items) {
      const key = `${collection}${metadata!.namespace}/${metadata!.name}`
      person.seen.set(key, metadata!.resourceVersion!)
      promised?.object(key, { ...floor, revision: Number(metadata!.resourceVersion) })
    }
  } while (next !== undefined)
}

/** Reports a violation if a list at revision `found` misses a change that the session requires. */
export function checkList(
  person: Person,
  history: StorageHistory,
  prefix: string,
  found: number,
  { floor }: Asking,
  line: number,
  selected?: Selected,
): void {
  const [missed] = floor && found < floor.revision ? history.events(prefix, found, floor.revision, selected) : []
  if (missed) tooOld(person, line, floor!, `${missed.type} ${missed.key}@${missed.revision} is missed at ${found}`)
}

/** The oldest revision that a correct server may return: the requested version, or else the revision on arrival. */
const sureOf = ({ resourceVersion, arrivedAt }: Try): number =>
  resourceVersion === '' ? arrivedAt : Number(resourceVersion)

function tooOld({ story }: Person, line: number, { guarantee, revision, line: since }: Floor, what: string): void {
  story.fail(guarantee, line, `${what}, though line ${since} had ${revision}`)
}

/** Reports a 400 or 422, because a session must never turn a valid request into an invalid one. */
function refused({ name, story }: Person, { status, line }: Answer): void {
  if (status === 400 || status === 422) story.fail('server', line, `${name} was refused with ${status}`)
}

const nameOfHeld = ({ key, revision }: Held): string => `${key.split('/').slice(-2).join('/')}@${revision}`
