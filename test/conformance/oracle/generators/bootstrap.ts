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
 * Returns the objects that a new server creates, without generated values such as uids. `$now` and `$today` replace the
 * start time. The server creates the objects in a random order, so the result keeps the order of `known`.
 */
export async function bootstrap(sources: Sources, known: readonly StoredObject[]): Promise<StoredObject[]> {
  return inOrderOf(known, await settled(sources))
}

/** Returns the default roles and bindings of a new server with RBAC enabled. */
export async function rbacPolicy(sources: Sources, known: readonly StoredObject[]): Promise<StoredObject[]> {
  const found = await settled(sources)
  return inOrderOf(
    known,
    found.filter(({ apiVersion }) => apiVersion === 'rbac.authorization.k8s.io/v1'),
  )
}

function inOrderOf(known: readonly StoredObject[], found: readonly StoredObject[]): StoredObject[] {
  const rank = new Map(known.map((object, i) => [idOf(object), i]))
  return found
    .map(withoutGeneratedFields)
    .sort((a, b) => (rank.get(idOf(a)) ?? Infinity) - (rank.get(idOf(b)) ?? Infinity) || 0)
}

const idOf = ({ apiVersion, kind, metadata: { namespace = '', name } }: StoredObject): string =>
  `${apiVersion} ${kind} ${namespace} ${name}`

/** Returns all stored objects, once they have not changed for a second. */
async function settled(sources: Sources): Promise<StoredObject[]> {
  let before: StoredObject[] = []
  for (;;) {
    const now = await stored(sources)
    if (isDeepStrictEqual(now, before)) return now
    before = now
    await sleep(1000)
  }
}

/** Lists all stored objects. An object that is served in several API versions appears only in the first. */
async function stored(sources: Sources): Promise<StoredObject[]> {
  const byUid = new Map<string, StoredObject>()
  for (const { path, apiVersion, kind } of await listable(sources)) {
    const { items } = await sources.fresh<{ items: StoredObject[] | null }>(path)
    for (const item of items ?? []) {
      const uid = item.metadata.uid
      // Skip objects without a uid: ComponentStatuses are computed for each request and never stored.
      if (uid !== undefined && !byUid.has(uid)) byUid.set(uid, { ...item, apiVersion, kind })
    }
  }
  const rv = ({ metadata }: StoredObject): number => Number(metadata.resourceVersion)
  return [...byUid.values()].sort((a, b) => rv(a) - rv(b))
}

const GENERATED_FIELDS = new Set(['uid', 'resourceVersion', 'creationTimestamp', 'time'])
const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/
const DAY = /^\d{4}-\d\d-\d\d$/

function withoutGeneratedFields(object: StoredObject): StoredObject {
  const { apiVersion, kind, ...rest } = object
  return { apiVersion, kind, ...(clean(rest) as Omit<StoredObject, 'apiVersion' | 'kind'>) }
}

function clean(value: unknown, key?: string): unknown {
  if (Array.isArray(value)) return value.map((item) => clean(item))
  if (value !== null && typeof value === 'object') {
    const kept = Object.entries(value).filter(([name]) => !GENERATED_FIELDS.has(name))
    return Object.fromEntries(kept.map(([name, item]) => [name, clean(item, name)]))
  }
  // Replace the oracle's port in the `kubernetes` Service with kube-apiserver's default port.
  if (key === 'targetPort') return 6443
  if (typeof value !== 'string') return value
  if (TIME.test(value)) return '$now'
  return DAY.test(value) ? '$today' : value
}
