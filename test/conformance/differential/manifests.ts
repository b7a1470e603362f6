import type { KubeObject } from '@freshread/core'
import { readEntries } from '../../../packages/mock-server/src/server/load/source.ts'
import { inParallel } from './fields.ts'
import type { Asked, Pair } from './pair.ts'
import type { Rules } from './rules.ts'

/** The objects of YAML or JSON texts, each once; what holds no objects is passed over. */
export async function manifestsIn(texts: readonly string[]): Promise<readonly KubeObject[]> {
  const entries = await Promise.all(texts.map((text) => readEntries(text).catch(() => [])))
  const once = new Map(entries.flat().map(({ object }) => [JSON.stringify(object), object]))
  return [...once.values()].filter(({ metadata }) => typeof metadata === 'object' && metadata !== null)
}

const PATCHES = ['application/merge-patch+json', 'application/strategic-merge-patch+json']
const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io'
/** What others cannot be without. */
const NEEDED: ReadonlySet<string | undefined> = new Set([
  'CustomResourceDefinition',
  'Namespace',
  'PriorityClass',
  'RuntimeClass',
])

/**
 * Each manifest is created, read, patched three ways, applied, replaced and deleted on both servers. What others need
 * comes first and goes last.
 */
export async function compareManifests(pair: Pair, rules: Rules, manifests: readonly KubeObject[]): Promise<void> {
  const needed: string[] = []
  const places = new Places(pair)
  for (const object of manifests.filter(({ kind }) => NEEDED.has(kind))) {
    const collection = await places.of(object)
    const place = collection && (await compareLife(pair, rules, collection, object))
    if (place !== undefined) needed.push(place)
  }
  const others = new Places(pair)
  // Those of one name wait for each other.
  const byName = Map.groupBy(
    manifests.filter(({ kind }) => !NEEDED.has(kind)),
    ({ kind, metadata }) => `${kind} ${metadata.name}`,
  )
  await inParallel([...byName.values()], async (ofName) => {
    for (const object of ofName) {
      const collection = await others.of(object)
      if (collection === undefined) continue
      const place = await compareLife(pair, rules, collection, object)
      if (place !== undefined)
        await ask(pair, rules, object, { method: 'DELETE', path: `${place}?gracePeriodSeconds=0` })
    }
  })
  for (const path of needed) await pair.ask({ method: 'DELETE', path })
}

async function ask(pair: Pair, rules: Rules, object: KubeObject, asked: Asked): Promise<number> {
  const answers = await pair.ask(asked)
  const { apiVersion = '', kind, metadata } = object
  // What is wrong with a custom resource is told in the order of Go's maps.
  const anyOrder = apiVersion.includes('.') && !apiVersion.includes('.k8s.io/')
  rules.add(`${apiVersion} ${kind} ${metadata.name} ${asked.method} ${asked.type ?? ''}`, answers, anyOrder)
  return answers.real.status
}

/** All that is done with an object but its end; gives its place where the real server takes it. */
async function compareLife(
  pair: Pair,
  rules: Rules,
  collection: string,
  object: KubeObject,
): Promise<string | undefined> {
  const did = (asked: Asked): Promise<number> => ask(pair, rules, object, asked)
  if ((await did({ method: 'POST', path: collection, body: object })) !== 201) return undefined
  const place = `${collection}/${object.metadata.name}`
  await pair.settled(place)
  await did({ method: 'GET', path: place })
  await did({ method: 'GET', path: place, accept: TABLE })
  const annotated = { metadata: { annotations: { 'differential/a': 'b' } } }
  for (const type of PATCHES) await did({ method: 'PATCH', path: place, type, body: annotated })
  const add = [{ op: 'add', path: '/metadata/labels', value: { a: 'b' } }]
  await did({ method: 'PATCH', path: place, type: 'application/json-patch+json', body: add })
  const apply = { method: 'PATCH', type: 'application/apply-patch+yaml', body: object }
  await did({ ...apply, path: `${place}?fieldManager=a` })
  await did({ ...apply, path: `${place}?fieldManager=a&force=true` })
  const replaced = await pair.askChanged({ method: 'PUT', path: place }, await pair.settled(place), (stored) => stored)
  rules.add(`${object.kind} ${object.metadata.name} PUT`, replaced)
  await did({ method: 'PUT', path: place, body: object })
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

/** Where objects of a kind are created, by discovery of the real server. */
class Places {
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
    const { real } = await this.#pair.ask({ method: 'GET', path })
    return real.status === 200 ? (JSON.parse(real.text) as Discovered) : undefined
  }

  #createNamespace(name: string): Promise<unknown> {
    const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
    return this.#pair.ask({ method: 'POST', path: '/api/v1/namespaces', body })
  }
}
