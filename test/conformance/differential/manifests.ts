import type { KubeObject } from '@freshread/core'
import { readEntries } from '../../../packages/mock-server/src/server/load/source.ts'
import { inParallel } from './fields.ts'
import type { PairRequest, Pair } from './pair.ts'
import type { Rules } from './rules.ts'

/** Returns the distinct objects in YAML or JSON strings. Strings that hold no Kubernetes objects are skipped. */
export async function manifestsIn(texts: readonly string[]): Promise<readonly KubeObject[]> {
  const entries = await Promise.all(texts.map((text) => readEntries(text).catch(() => [])))
  const once = new Map(entries.flat().map(({ object }) => [JSON.stringify(object), object]))
  return [...once.values()].filter(({ metadata }) => typeof metadata === 'object' && metadata !== null)
}

const PATCHES = ['application/merge-patch+json', 'application/strategic-merge-patch+json']
const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io'
/** The kinds that other objects can depend on. */
const PREREQUISITE_KINDS: ReadonlySet<string | undefined> = new Set([
  'CustomResourceDefinition',
  'Namespace',
  'PriorityClass',
  'RuntimeClass',
])

/**
 * Creates, reads, patches (in three ways), applies, replaces and deletes each manifest on both servers. Prerequisites,
 * such as CRDs and namespaces, are created first and deleted last.
 */
export async function compareManifests(pair: Pair, rules: Rules, manifests: readonly KubeObject[]): Promise<void> {
  const needed: string[] = []
  const places = new CollectionPaths(pair)
  for (const object of manifests.filter(({ kind }) => PREREQUISITE_KINDS.has(kind))) {
    const collection = await places.of(object)
    const place = collection && (await compareLifecycle(pair, rules, collection, object))
    if (place !== undefined) needed.push(place)
  }
  const others = new CollectionPaths(pair)
  // Manifests with the same kind and name run one after another, so that they do not conflict.
  const byName = Map.groupBy(
    manifests.filter(({ kind }) => !PREREQUISITE_KINDS.has(kind)),
    ({ kind, metadata }) => `${kind} ${metadata.name}`,
  )
  await inParallel([...byName.values()], async (ofName) => {
    for (const object of ofName) {
      const collection = await others.of(object)
      if (collection === undefined) continue
      const place = await compareLifecycle(pair, rules, collection, object)
      if (place !== undefined)
        await send(pair, rules, object, { method: 'DELETE', path: `${place}?gracePeriodSeconds=0` })
    }
  })
  for (const path of needed) await pair.send({ method: 'DELETE', path })
}

async function send(pair: Pair, rules: Rules, object: KubeObject, asked: PairRequest): Promise<number> {
  const answers = await pair.send(asked)
  const { apiVersion = '', kind, metadata } = object
  // The real server lists a custom resource's errors in Go's random map order, so ignore their order.
  const anyOrder = apiVersion.includes('.') && !apiVersion.includes('.k8s.io/')
  rules.add(`${apiVersion} ${kind} ${metadata.name} ${asked.method} ${asked.type ?? ''}`, answers, anyOrder)
  return answers.real.status
}

/**
 * Compares every operation on an object except deletion. Returns the object's URL path if the real server created it.
 */
async function compareLifecycle(
  pair: Pair,
  rules: Rules,
  collection: string,
  object: KubeObject,
): Promise<string | undefined> {
  const compareRequest = (asked: PairRequest): Promise<number> => send(pair, rules, object, asked)
  if ((await compareRequest({ method: 'POST', path: collection, body: object })) !== 201) return undefined
  const place = `${collection}/${object.metadata.name}`
  await pair.settled(place)
  await compareRequest({ method: 'GET', path: place })
  await compareRequest({ method: 'GET', path: place, accept: TABLE })
  const annotated = { metadata: { annotations: { 'differential/a': 'b' } } }
  for (const type of PATCHES) await compareRequest({ method: 'PATCH', path: place, type, body: annotated })
  const add = [{ op: 'add', path: '/metadata/labels', value: { a: 'b' } }]
  await compareRequest({ method: 'PATCH', path: place, type: 'application/json-patch+json', body: add })
  const apply = { method: 'PATCH', type: 'application/apply-patch+yaml', body: object }
  await compareRequest({ ...apply, path: `${place}?fieldManager=a` })
  await compareRequest({ ...apply, path: `${place}?fieldManager=a&force=true` })
  const replaced = await pair.sendChanged({ method: 'PUT', path: place }, await pair.settled(place), (stored) => stored)
  rules.add(`${object.kind} ${object.metadata.name} PUT`, replaced)
  await compareRequest({ method: 'PUT', path: place, body: object })
  return place
}

interface Discovered {
  readonly resources: readonly {
    readonly name: string
    readonly kind: string
    readonly namespaced: boolean
    readonly verbs: readonly string[]
  }[]
}

/** Finds an object's collection path through the real server's discovery, and creates its namespace if needed. */
class CollectionPaths {
  readonly #pair: Pair
  readonly #namespaces = new Map<string, Promise<unknown>>()
  readonly #discovered = new Map<string, Promise<Discovered | undefined>>()

  constructor(pair: Pair) {
    this.#pair = pair
  }

  async of({ apiVersion = '', kind, metadata }: KubeObject): Promise<string | undefined> {
    const base = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`
    if (!this.#discovered.has(base)) this.#discovered.set(base, this.#discover(base))
    const found = await this.#discovered.get(base)
    const resource = found?.resources.find((one) => one.kind === kind && !one.name.includes('/'))
    if (resource?.verbs.includes('create') !== true) return undefined
    if (!resource.namespaced) return `${base}/${resource.name}`
    const { namespace = 'default' } = metadata
    if (!this.#namespaces.has(namespace)) this.#namespaces.set(namespace, this.#createNamespace(namespace))
    await this.#namespaces.get(namespace)
    return `${base}/namespaces/${namespace}/${resource.name}`
  }

  async #discover(path: string): Promise<Discovered | undefined> {
    const { real } = await this.#pair.send({ method: 'GET', path })
    return real.status === 200 ? (JSON.parse(real.text) as Discovered) : undefined
  }

  #createNamespace(name: string): Promise<unknown> {
    const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
    return this.#pair.send({ method: 'POST', path: '/api/v1/namespaces', body })
  }
}
