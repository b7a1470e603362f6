// Three faults that were found in real operators (Sieve, OSDI 2022), each in an operator as small as it allows. ConfigMaps
// stand for custom resources and for what operators make of them.
import type { KubeObject } from '@freshread/mock-server'
import type { OtherActor, RunContext } from '@freshread/mock-server/explore'

type Fetch = RunContext['fetch']

const configMaps = '/api/v1/namespaces/default/configmaps'
const db = `${configMaps}/db`

/** A ConfigMap, whatever it stands for. */
export interface Thing extends KubeObject {
  readonly data?: Readonly<Record<string, string>>
}

async function send(fetch: Fetch, method: string, url: string, body?: object): Promise<Response> {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  const init = body === undefined ? {} : { body: JSON.stringify(body), headers: { 'content-type': type } }
  return fetch(url, { method, ...init })
}

/** Reads as controllers do, from the cache. */
async function read<T = Thing>(fetch: Fetch, url: string): Promise<T | undefined> {
  const response = await fetch(`${url}${url.includes('?') ? '&' : '?'}resourceVersion=0`)
  if (response.status === 404) return undefined
  if (!response.ok) throw new Error(`${url}: ${response.status}`)
  return (await response.json()) as T
}

/** How the operators below are run: with the fault, or without it. */
export interface Variant {
  readonly mended: boolean
}

/**
 * Gives a cluster its volume, and removes the volume when the cluster is deleted. A cache may show the deletion of a
 * former cluster of the same name; what is found by the name then is the volume of its successor, whose data is lost.
 * Found in instaclustr/cassandra-operator#402, Orange-OpenSource/casskop#316, pravega/zookeeper-operator#312 and
 * rabbitmq/cluster-operator#648, and mended there by looking for the UID.
 */
export async function reconcileVolume({ fetch }: RunContext, { mended }: Variant): Promise<void> {
  const cluster = await read(fetch, db)
  if (cluster === undefined) return
  const { uid = '', name = '', deletionTimestamp } = cluster.metadata
  if (deletionTimestamp !== undefined) {
    const belongs = mended ? `owner=${uid}` : `cluster=${name}`
    const found = await read<{ items: Thing[] }>(fetch, `${configMaps}?labelSelector=${belongs}`)
    for (const { metadata } of found!.items) await send(fetch, 'DELETE', `${configMaps}/${metadata.name!}`)
    await send(fetch, 'PATCH', db, { metadata: { uid, finalizers: null } })
  } else if (cluster.data?.['provisioned'] === undefined) {
    await send(fetch, 'POST', configMaps, {
      metadata: { name: `volume-${uid}`, labels: { cluster: name, owner: uid } },
    })
    await send(fetch, 'PATCH', db, { metadata: { uid }, data: { provisioned: 'yes' } })
  }
}

/** A cluster whose volume is removed before it goes. */
export const cluster: Thing = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'db', finalizers: ['example.com/volume'] },
}

/** What its user does meanwhile. */
export const user: Readonly<Record<string, OtherActor>> = {
  'the user deletes the cluster': (server) => send(server.fetch, 'DELETE', db),
  'the user makes it again': (server) => send(server.fetch, 'POST', configMaps, cluster),
}

/**
 * Lets a volume grow: removes the set of pods that uses it, has the volume grow, and makes the set anew. Killed after the
 * first step, it finds no set, makes one of the new size, and never looks at the volume again. Found in
 * rabbitmq/cluster-operator#782, and mended by looking at the volume itself.
 */
export async function reconcileSize({ fetch }: RunContext, { mended }: Variant): Promise<void> {
  const size = (await read(fetch, db))!.data!['size']!
  const set = await read(fetch, `${db}-set`)
  const looked = mended ? await read(fetch, `${db}-volume`) : set
  if (looked !== undefined && looked.data?.['size'] !== size) {
    if (set !== undefined) await send(fetch, 'DELETE', `${db}-set`)
    await send(fetch, 'PATCH', `${db}-volume`, { data: { size } })
  }
  await send(fetch, 'POST', configMaps, { metadata: { name: 'db-set' }, data: { size } })
}

/**
 * Brings a changed setting to a program: writes it to the program's file, notes in the cluster that the program is
 * behind, and restarts it for that note. Killed before the note, it finds the file as it should be, and never restarts.
 * Found in konpyutaika/nifikop#49, and mended by looking at what the program was started with.
 */
export async function reconcileSetting({ fetch }: RunContext, { mended }: Variant): Promise<void> {
  const { setting, isBehind } = (await read(fetch, db))!.data!
  const file = await read(fetch, `${db}-file`)
  if (file!.data!['setting'] !== setting) {
    await send(fetch, 'PATCH', `${db}-file`, { data: { setting } })
    await send(fetch, 'PATCH', db, { data: { isBehind: 'yes' } })
  }
  const program = await read(fetch, `${db}-program`)
  if (mended ? program!.data!['setting'] === setting : isBehind === undefined) return
  await send(fetch, 'PATCH', `${db}-program`, { data: { setting } })
  await send(fetch, 'PATCH', db, { data: { isBehind: null } })
}
