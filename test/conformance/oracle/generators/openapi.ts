import { createHash } from 'node:crypto'
import type { Sources } from '../sources.ts'

/** A value in a deduplicated document: either a primitive, or `[index]`, which refers to an entry of `nodes`. */
type Part = string | number | boolean | null | readonly [number]

/** Deduplicated JSON documents. Each distinct subtree is stored once in `nodes`. */
interface Interned {
  readonly roots: Readonly<Record<string, Part>>
  readonly nodes: readonly (string | readonly Part[] | Readonly<Record<string, Part>>)[]
}

interface V2 {
  readonly paths: Readonly<Record<string, unknown>>
  readonly definitions: Readonly<Record<string, unknown>>
}

interface V3 {
  readonly paths: Readonly<Record<string, unknown>>
  readonly components: { readonly schemas: Readonly<Record<string, unknown>> }
}

// The template CRDs use a unique group and version, so that the mock can replace them with those of any CRD.
const group = 'openapi.freshread'
const version = 'v9alpha9'

/** Returns the hash of each OpenAPI v3 document, by name. */
export async function openapiIndex(sources: Sources): Promise<Record<string, string>> {
  const { paths } = await sources.get<{ paths: Record<string, { serverRelativeURL: string }> }>('/openapi/v3')
  return Object.fromEntries(
    Object.entries(paths).map(([name, url]) => [name, url.serverRelativeURL.split('hash=')[1]!]),
  )
}

/** Returns the server's OpenAPI v3 and v2 documents, and templates for the entries that a CRD adds. */
export async function openapi(sources: Sources): Promise<Interned> {
  const v3: Record<string, unknown> = {}
  for (const name of Object.keys(await openapiIndex(sources))) v3[name] = await sources.fresh(`/openapi/v3/${name}`)
  const v2 = await sources.fresh<V2>('/openapi/v2')
  return intern({ v3, v2, ...(await ofCustomResources(sources, v2)) })
}

/** Returns the OpenAPI entries that a namespaced CRD and a cluster-scoped CRD add. */
async function ofCustomResources(sources: Sources, before: V2): Promise<Record<string, unknown>> {
  const definitions = [definition('NamespacedTemplate', 'Namespaced'), definition('ClusterTemplate', 'Cluster')]
  const url = `${sources.base}/apis/apiextensions.k8s.io/v1/customresourcedefinitions`
  for (const body of definitions) {
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
    const response = await fetch(url, init)
    if (!response.ok) throw new Error(`${body.metadata.name}: ${await response.text()}`)
  }
  const added = (document: V2): boolean => Object.keys(document.definitions).filter((name) => isNew(name)).length === 4
  const isNew = (name: string): boolean => !Object.hasOwn(before.definitions, name)
  let v2: V2
  let v3: V3 | undefined
  do {
    await new Promise((resolve) => setTimeout(resolve, 500))
    v2 = await sources.fresh<V2>('/openapi/v2')
    v3 = await sources.fresh<V3>(`/openapi/v3/apis/${group}/${version}`).catch(() => undefined)
  } while (!added(v2) || v3 === undefined || Object.keys(v3.paths).length < 7)
  for (const { metadata } of definitions) await fetch(`${url}/${metadata.name}`, { method: 'DELETE' })
  const only = (all: Readonly<Record<string, unknown>>, known: Readonly<Record<string, unknown>>): unknown =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !Object.hasOwn(known, name)))
  return {
    customV3: v3,
    customV2: { paths: only(v2.paths, before.paths), definitions: only(v2.definitions, before.definitions) },
  }
}

/** CRDs, and the hashes of the OpenAPI documents that a server publishes when they are installed. */
interface Hashes {
  readonly definitions: readonly { readonly metadata: { readonly name: string } }[]
  readonly documents: readonly { readonly path: string; readonly accept: string; readonly sha512?: string }[]
}

/** Installs the fixture's CRDs, and hashes the resulting OpenAPI documents. */
export async function openapiHashes(sources: Sources, { definitions, documents }: Hashes): Promise<Hashes> {
  const url = `${sources.base}/apis/apiextensions.k8s.io/v1/customresourcedefinitions`
  for (const body of definitions) {
    await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })
  }
  // The server takes a few seconds to add new CRDs to its OpenAPI documents.
  await new Promise((resolve) => setTimeout(resolve, 5_000))
  const hashed: Hashes['documents'][number][] = []
  for (const { path, accept } of documents) {
    const response = await fetch(sources.base + path, { headers: { accept } })
    const sha512 = createHash('sha512').update(Buffer.from(await response.arrayBuffer()))
    hashed.push({ path, accept, sha512: sha512.digest('hex') })
  }
  for (const { metadata } of definitions) await fetch(`${url}/${metadata.name}`, { method: 'DELETE' })
  return { definitions, documents: hashed }
}

function definition(kind: string, scope: string): { readonly metadata: { readonly name: string } } {
  const plural = `${kind.toLowerCase()}s`
  const embedded = {
    type: 'object',
    'x-kubernetes-embedded-resource': true,
    'x-kubernetes-preserve-unknown-fields': true,
  }
  const status = { type: 'object', properties: { replicas: { type: 'integer' } } }
  const schema = { type: 'object', properties: { embedded, spec: status, status } }
  const scale = { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' }
  const served = { name: version, served: true, storage: true, subresources: { status: {}, scale } }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope,
      names: { kind, plural },
      versions: [{ ...served, schema: { openAPIV3Schema: schema } }],
    },
  } as never
}

function intern(documents: Readonly<Record<string, unknown>>): Interned {
  const places = new Map<string, number>()
  const nodes: Interned['nodes'][number][] = []
  const place = (value: unknown): Part => {
    if (value === null || typeof value === 'number' || typeof value === 'boolean') return value
    if (typeof value === 'string' && value.length < 8) return value
    let node: Interned['nodes'][number]
    if (typeof value === 'string') node = value
    else if (Array.isArray(value)) node = value.map(place)
    else node = Object.fromEntries(Object.entries(value as object).map(([name, part]) => [name, place(part)]))
    const text = JSON.stringify(node)
    let at = places.get(text)
    if (at === undefined) {
      places.set(text, (at = nodes.length))
      nodes.push(node)
    }
    return [at]
  }
  const roots = Object.fromEntries(Object.entries(documents).map(([name, document]) => [name, place(document)]))
  return { roots, nodes }
}
