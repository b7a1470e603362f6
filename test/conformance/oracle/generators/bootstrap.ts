import { isDeepStrictEqual } from 'node:util'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Sources } from '../sources.ts'
import { listable } from './resources.ts'

interface StoredObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string
    readonly uid?: string
    readonly resourceVersion?: string
  }
}

/**
 * The objects that a new server holds, without what each server gives them anew. `$now` and `$today` stand for the time
 * of its start. Several of its parts write them at once, so their order is chance: those of `known` keep theirs.
 */
export async function bootstrap(sources: Sources, known: readonly StoredObject[]): Promise<StoredObject[]> {
  return inOrderOf(known, await settled(sources))
}

/** The roles and bindings that a new server holds, where they decide what is allowed. */
export async function rbacPolicy(sources: Sources, known: readonly StoredObject[]): Promise<StoredObject[]> {
  const found = await settled(sources)
  return inOrderOf(
    known,
    found.filter(({ apiVersion }) => apiVersion === 'rbac.authorization.k8s.io/v1'),
  )
}

function inOrderOf(known: readonly StoredObject[], found: readonly StoredObject[]): StoredObject[] {
  const rank = new Map(known.map((object, i) => [idOf(object), i]))
  return found.map(withoutOwn).sort((a, b) => (rank.get(idOf(a)) ?? Infinity) - (rank.get(idOf(b)) ?? Infinity) || 0)
}

const idOf = ({ apiVersion, kind, metadata: { namespace = '', name } }: StoredObject): string =>
  `${apiVersion} ${kind} ${namespace} ${name}`

/** All stored objects, once the server has written them all. */
async function settled(sources: Sources): Promise<StoredObject[]> {
  let before: StoredObject[] = []
  for (;;) {
    const now = await stored(sources)
    if (isDeepStrictEqual(now, before)) return now
    before = now
    await sleep(1000)
  }
}

/** Each object once, in the first version that has it. */
async function stored(sources: Sources): Promise<StoredObject[]> {
  const byUid = new Map<string, StoredObject>()
  for (const { path, apiVersion, kind } of await listable(sources)) {
    const { items } = await sources.fresh<{ items: StoredObject[] | null }>(path)
    for (const item of items ?? []) {
      const uid = item.metadata.uid
      // Component statuses are made when they are asked for.
      if (uid !== undefined && !byUid.has(uid)) byUid.set(uid, { ...item, apiVersion, kind })
    }
  }
  const rv = ({ metadata }: StoredObject): number => Number(metadata.resourceVersion)
  return [...byUid.values()].sort((a, b) => rv(a) - rv(b))
}

const OWN = new Set(['uid', 'resourceVersion', 'creationTimestamp', 'time'])
const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/
const DAY = /^\d{4}-\d\d-\d\d$/

function withoutOwn(object: StoredObject): StoredObject {
  const { apiVersion, kind, ...rest } = object
  return { apiVersion, kind, ...(clean(rest) as Omit<StoredObject, 'apiVersion' | 'kind'>) }
}

function clean(value: unknown, key?: string): unknown {
  if (Array.isArray(value)) return value.map((item) => clean(item))
  if (value !== null && typeof value === 'object') {
    const kept = Object.entries(value).filter(([name]) => !OWN.has(name))
    return Object.fromEntries(kept.map(([name, item]) => [name, clean(item, name)]))
  }
  // Where the API server itself listens: the port that it has by default.
  if (key === 'targetPort') return 6443
  if (typeof value !== 'string') return value
  if (TIME.test(value)) return '$now'
  return DAY.test(value) ? '$today' : value
}
