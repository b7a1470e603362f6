// Minimal reproductions of three bugs that were found in real operators (Sieve, OSDI 2022). ConfigMaps represent both
// the custom resources and the objects that the operators manage.
import type { KubeObject } from '@freshread/mock-server'
import type { OtherActor, RunContext } from '@freshread/mock-server/explore'

type Fetch = RunContext['fetch']

const configMaps = '/api/v1/namespaces/default/configmaps'
const db = `${configMaps}/db`

export interface ConfigMap extends KubeObject {
  readonly data?: Readonly<Record<string, string>>
}

async function send(fetch: Fetch, method: string, url: string, body?: object): Promise<Response> {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  const init = body === undefined ? {} : { body: JSON.stringify(body), headers: { 'content-type': type } }
  return fetch(url, { method, ...init })
}

/** Reads from the cache, as controllers do. Returns `undefined` for a 404. */
async function read<T = ConfigMap>(fetch: Fetch, url: string): Promise<T | undefined> {
  const response = await fetch(`${url}${url.includes('?') ? '&' : '?'}resourceVersion=0`)
  if (response.status === 404) return undefined
  if (!response.ok) throw new Error(`${url}: ${response.status}`)
  return (await response.json()) as T
}

/** Selects the buggy or the fixed version of an operator. */
export interface Variant {
  readonly fixed: boolean
}

/**
 * Creates a cluster's volume, and deletes it when the cluster is deleted.
 *
 * The bug: a stale read can return an earlier, terminating cluster with the same name. Selecting volumes by that name
 * then deletes the new cluster's volume, and its data is lost.
 *
 * Found in instaclustr/cassandra-operator#402, Orange-OpenSource/casskop#316, pravega/zookeeper-operator#312 and
 * rabbitmq/cluster-operator#648, and fixed there by selecting volumes by the cluster's UID.
 */
export async function reconcileVolume({ fetch }: RunContext, { fixed }: Variant): Promise<void> {
  const cluster = await read(fetch, db)
  if (cluster === undefined) return
  const { uid = '', name = '', deletionTimestamp } = cluster.metadata
  if (deletionTimestamp !== undefined) {
    const selector = fixed ? `owner=${uid}` : `cluster=${name}`
    const volumes = await read<{ items: ConfigMap[] }>(fetch, `${configMaps}?labelSelector=${selector}`)
    for (const { metadata } of volumes!.items) await send(fetch, 'DELETE', `${configMaps}/${metadata.name!}`)
    await send(fetch, 'PATCH', db, { metadata: { uid, finalizers: null } })
  } else if (cluster.data?.['provisioned'] === undefined) {
    await send(fetch, 'POST', configMaps, {
      metadata: { name: `volume-${uid}`, labels: { cluster: name, owner: uid } },
    })
    await send(fetch, 'PATCH', db, { metadata: { uid }, data: { provisioned: 'yes' } })
  }
}

/** A database cluster. Its finalizer lets the operator delete the volume first. */
export const cluster: ConfigMap = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'db', finalizers: ['example.com/volume'] },
}

/** Actions that `explore()` interleaves with the operator's requests. */
export const userActions: Readonly<Record<string, OtherActor>> = {
  'the user deletes the cluster': (server) => send(server.fetch, 'DELETE', db),
  'the user recreates the cluster': (server) => send(server.fetch, 'POST', configMaps, cluster),
}

/**
 * Resizes a volume: deletes the StatefulSet that uses it, expands the volume, and recreates the StatefulSet.
 *
 * The bug: after a crash that follows the delete, the operator finds no StatefulSet. It creates one with the new size,
 * and never expands the volume.
 *
 * Found in rabbitmq/cluster-operator#782, and fixed by checking the volume's own size.
 */
export async function reconcileSize({ fetch }: RunContext, { fixed }: Variant): Promise<void> {
  const size = (await read(fetch, db))!.data!['size']!
  const statefulSet = await read(fetch, `${db}-statefulset`)
  const observed = fixed ? await read(fetch, `${db}-volume`) : statefulSet
  if (observed !== undefined && observed.data?.['size'] !== size) {
    if (statefulSet !== undefined) await send(fetch, 'DELETE', `${db}-statefulset`)
    await send(fetch, 'PATCH', `${db}-volume`, { data: { size } })
  }
  await send(fetch, 'POST', configMaps, { metadata: { name: 'db-statefulset' }, data: { size } })
}

/**
 * Applies a changed setting: updates the config file, sets `needsRestart` on the cluster, and then restarts the pod.
 *
 * The bug: after a crash just before it sets `needsRestart`, the operator finds the file up to date, and never restarts
 * the pod.
 *
 * Found in konpyutaika/nifikop#49, and fixed by checking the setting that the pod was started with.
 */
export async function reconcileSetting({ fetch }: RunContext, { fixed }: Variant): Promise<void> {
  const { setting, needsRestart } = (await read(fetch, db))!.data!
  const file = await read(fetch, `${db}-file`)
  if (file!.data!['setting'] !== setting) {
    await send(fetch, 'PATCH', `${db}-file`, { data: { setting } })
    await send(fetch, 'PATCH', db, { data: { needsRestart: 'yes' } })
  }
  const pod = await read(fetch, `${db}-pod`)
  if (fixed ? pod!.data!['setting'] === setting : needsRestart === undefined) return
  await send(fetch, 'PATCH', `${db}-pod`, { data: { setting } })
  await send(fetch, 'PATCH', db, { data: { needsRestart: null } })
}
