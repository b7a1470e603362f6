import { StatusError, type KubeObject, type Status } from '@freshread/core'
import { copyJSON, yieldMacrotask } from '@freshread/core/apiserver'
import { readSource, type LoadInput } from './load-source.ts'
import { collectionPath, ComponentClient, type LoopbackResponse, type LoopbackClient } from './loopback-client.ts'
import { ADMIN } from '../apiserver/resources/users.ts'
import type { Resource } from '../apiserver/resources/resource.ts'

/** Options of a load. */
export interface LoadOptions {
  /** Told after each object how many of all are stored. */
  readonly onProgress?: (stored: number, all: number) => void
}

const USER_AGENT = 'freshread-load'

/** After so many objects others get a turn: clients, signals, timers. */
const OBJECTS_PER_TURN = 200
const COPIES_PER_TURN = 10_000

/** Kinds that others need before they can be loaded. */
const FIRST = ['CustomResourceDefinition', 'Namespace']

/**
 * Puts objects into a server, replacing those that exist, statuses included. Missing namespaces are made. Admission
 * and validation hold as for any write; faults, latency and authorization are the clients' and do not.
 *
 * @throws TypeError for what are no objects and for files that cannot be read, before anything is stored; StatusError
 *   for an object that the API refuses, with its name in front
 */
export async function loadObjects(
  loopback: LoopbackClient,
  input: LoadInput,
  { onProgress }: LoadOptions = {},
): Promise<readonly KubeObject[]> {
  const objects = (await Promise.all([input].flat().map(readSource))).flat()
  const rank = (object: KubeObject): number => {
    const index = FIRST.indexOf(object.kind ?? '')
    return index < 0 ? FIRST.length : index
  }
  const ordered = objects.map((object, index) => ({ object, index })).sort((a, b) => rank(a.object) - rank(b.object))
  const stored: KubeObject[] = []
  for (const [done, { object, index }] of ordered.entries()) {
    stored[index] = await loadOne(loopback, object)
    onProgress?.(done + 1, ordered.length)
    if (done % OBJECTS_PER_TURN === OBJECTS_PER_TURN - 1) await yieldMacrotask()
  }
  return stored
}

/** All objects of a server, or of one of its resources, as they are stored. */
export async function dumpObjects(loopback: LoopbackClient, resource?: string): Promise<readonly KubeObject[]> {
  const byKey = new Map<string, Resource>()
  for (const candidate of loopback.registry.all()) {
    if (!candidate.verbs.includes('list') || !candidate.verbs.includes('watch')) continue
    const name = candidate.group === '' ? candidate.resource : `${candidate.resource}.${candidate.group}`
    if (resource !== undefined && resource !== candidate.resource && resource !== name) continue
    if (!byKey.has(candidate.storageKey)) byKey.set(candidate.storageKey, candidate)
  }
  if (resource !== undefined && byKey.size === 0) throw new TypeError(`dump: no such resource: ${resource}`)
  const out: KubeObject[] = []
  for (const candidate of byKey.values()) {
    for (const object of await loopback.listStored(candidate, '')) {
      out.push(copyJSON(object))
      if (out.length % COPIES_PER_TURN === 0) await yieldMacrotask()
    }
  }
  return out
}

async function loadOne(loopback: LoopbackClient, given: KubeObject): Promise<KubeObject> {
  const client = new ComponentClient(loopback, USER_AGENT, ADMIN)
  const { apiVersion = '', kind = '' } = given
  const slash = apiVersion.indexOf('/')
  const resource = loopback.registry.findKind(
    apiVersion.slice(0, Math.max(0, slash)),
    apiVersion.slice(slash + 1),
    kind,
  )
  if (resource === undefined) throw new TypeError(`load: no resource serves kind ${kind} of ${apiVersion}`)
  const { resourceVersion: _rv, managedFields: _managed, uid: _uid, ...metadata } = given.metadata ?? {}
  const object: KubeObject = { ...given, metadata }
  const namespace = resource.namespaced ? (metadata.namespace ?? 'default') : ''
  const name = `${kind} ${namespace === '' ? '' : `${namespace}/`}${metadata.name ?? metadata.generateName ?? ''}`
  const collection = collectionPath(resource, namespace)
  const item = `${collection}/${encodeURIComponent(metadata.name ?? '')}`
  let created = await client.send('POST', collection, object)
  if (created.status === 404 && namespace !== '') {
    await client.send('POST', '/api/v1/namespaces', {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: namespace },
    })
    created = await client.send('POST', collection, object)
  }
  if (created.status === 409 && metadata.name !== undefined) created = await replace(client, item, object)
  let stored = expectObject(created, name)
  if (object['status'] !== undefined && resource.subresources.has('status')) {
    const path = `${collection}/${encodeURIComponent(stored.metadata.name!)}/status`
    stored = expectObject(await client.send('PUT', path, { ...stored, status: object['status'] }), name)
  }
  if (kind === 'CustomResourceDefinition') await loopback.settle(stored)
  return copyJSON(stored)
}

/** How often an object is replaced that others write meanwhile. */
const MAX_ATTEMPTS = 5

/** Custom resources and some other kinds are only replaced by who names the version that is there. */
async function replace(
  client: ComponentClient,
  item: string,
  object: KubeObject,
  attempt = 1,
): Promise<LoopbackResponse> {
  const { metadata } = (await client.send('GET', item)).object as KubeObject
  const { resourceVersion } = metadata
  const answer = await client.send('PUT', item, { ...object, metadata: { ...object.metadata, resourceVersion } })
  return answer.status === 409 && attempt < MAX_ATTEMPTS ? replace(client, item, object, attempt + 1) : answer
}

function expectObject(answer: LoopbackResponse, name: string): KubeObject {
  if (answer.status < 400) return answer.object as KubeObject
  const status = answer.object as Status
  throw new StatusError({ ...status, message: `load ${name}: ${status.message ?? ''}` })
}
