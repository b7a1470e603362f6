// The programs that replicas.ts runs. Each starts on the replica whose cache is then frozen.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type CacheView,
  Controller,
  FreshReadSession,
  KubeCache,
  type KubeObject,
  type ResourceClient,
} from '@freshread/client'
import type { V1ConfigMapList } from '@kubernetes/client-node'
import axiosRetry, { exponentialDelay } from 'axios-retry'
import {
  type Send,
  axiosSender,
  fetchSender,
  kubeClientSender,
} from '../../../packages/client/test/support/http-clients.ts'
import { axiosFor, axiosWith, connectTo } from '../../../test/consistency/restarts/clients.ts'
import { GATEWAY_URL } from '../../../test/consistency/restarts/gateways.ts'
import { LATE_EVENT_PROGRAMS, type LateEventProgram } from '../../../test/consistency/stalls/late-events.ts'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { adminToken } from '../../../test/support/real-server/users.ts'
import { quantile } from '../../statistics.ts'
import { COLLECTION, type Client, clientNode, httpOf } from './clients.ts'
import { poll } from './measure-pollers.ts'
import { etcdLists, fetchedObjects, fillCollection } from './measure.ts'

const USERS = 60
const USER_INTERVAL_MS = 250
/** A multiple of the three replicas, so that round robin favours none of them. */
const LONE_LISTS = 12
const WRITE_INTERVAL_MS = 1000
const FILLER_OBJECTS = 100
const STEPS = 5
const MAX_WATCH_MS = 60_000
const TARGET = { url: GATEWAY_URL, token: adminToken }
const CACHED = '?resourceVersion=0'

/** Calls `create`, and freezes the replica that has served it. */
type Freeze = (create: () => Promise<unknown>) => Promise<RealServer>

export interface Scene {
  readonly title: string
  /** Default: `haproxy-tcp`. */
  readonly kind?: 'haproxy-tcp' | 'haproxy-http'
  /** Whether a consistent read gets 429, instead of falling back to etcd. */
  readonly hasGate?: boolean
  readonly measure: (freeze: Freeze) => Promise<object>
}

/** Only `client-node` and `axios-retry` have no session. */
type Library = 'axios' | 'connect()' | 'kube.fetch' | 'axios with connect()' | 'client-node' | 'axios-retry'

export const SCENES: readonly Scene[] = [
  { title: 'lone user, axios, cached lists', measure: loneUser('axios', CACHED) },
  { title: 'lone user, connect(), cached lists', measure: loneUser('connect()', CACHED) },
  { title: 'lone user, kube.fetch, cached lists', measure: loneUser('kube.fetch', CACHED) },
  { title: 'lone user, axios with connect(), cached lists', measure: loneUser('axios with connect()', CACHED) },
  { title: 'lone user, connect(), plain lists', measure: loneUser('connect()', '') },
  { title: 'lone user, client-node, plain lists', measure: loneUser('client-node', '') },
  { title: 'lone user, axios-retry, plain lists', measure: loneUser('axios-retry', '') },
  { title: 'lone user, connect(), plain lists, 429 gate', hasGate: true, measure: loneUser('connect()', '') },
  { title: 'lone view, connect()', measure: watcher(readOwnWrites) },
  { title: 'lone controller, connect()', measure: watcher(reconcileWithWrites) },
  { title: 'lone view that lists its writes, connect()', measure: lateEvents(LATE_EVENT_PROGRAMS.view) },
  { title: 'lone controller that creates objects, connect()', measure: lateEvents(LATE_EVENT_PROGRAMS.controller) },
  ...(['axios', 'connect()'] as const).flatMap((library): Scene[] => [
    { title: `crowd, ${library}, TCP`, measure: crowd(library, 0) },
    { title: `crowd, ${library}, TCP, after the first 504`, measure: crowd(library, 3000) },
    { title: `crowd, ${library}, HTTP`, kind: 'haproxy-http', measure: crowd(library, 0) },
  ]),
]

function clientOf(library: Library, query: string): Pick<Client, 'create' | 'list'> {
  if (library === 'client-node') return clientNode(TARGET.url, TARGET.token)
  const send = senderOf(library)
  const call = async (method: string, path: string, body?: object): Promise<unknown> => {
    const response = await send({ method, path, body })
    return response.ok ? JSON.parse(await response.text()) : Promise.reject(response.native)
  }
  return {
    create: (name) => call('POST', COLLECTION, { metadata: { name } }),
    list: () => call('GET', COLLECTION + query) as Promise<V1ConfigMapList>,
  }
}

function senderOf(library: Exclude<Library, 'client-node'>): Send {
  if (library === 'axios-retry') {
    const http = axiosFor(TARGET)
    axiosRetry(http, { retries: 9, retryDelay: exponentialDelay })
    return axiosSender(http)
  }
  const session = new FreshReadSession()
  if (library === 'axios') return axiosSender(axiosFor(TARGET, session))
  const kube = connectTo(TARGET, session)
  if (library === 'connect()') return kubeClientSender(kube)
  return library === 'kube.fetch' ? fetchSender('', kube.fetch) : axiosSender(axiosWith(kube))
}

function loneUser(library: Library, query: string): Scene['measure'] {
  return async (freeze) => {
    const client = clientOf(library, query)
    await freeze(() => client.create(randomUUID()))
    const lists = []
    while (lists.length < LONE_LISTS) lists.push((await poll(client, randomUUID())).list)
    return {
      'lists, s': lists.map((list) => list?.seconds.toFixed(2)).join(', '),
      'over 1 s': lists.filter((list) => list && list.seconds > 1).length,
      'stale or failed': lists.filter((list) => !list?.value).length,
    }
  }
}

/** `lateMs` delays all users but the first. */
function crowd(library: Library, lateMs: number): Scene['measure'] {
  return async (freeze) => {
    const client = clientOf(library, CACHED)
    const stalled = await freeze(() => client.create(randomUUID()))
    const before = await etcdLists(stalled)
    const polls = Array.from({ length: USERS }, (_, index) =>
      sleep(index === 0 ? 0 : lateMs + index * USER_INTERVAL_MS).then(() => poll(client, randomUUID())),
    )
    const lists = (await Promise.all(polls)).flatMap(({ list }) => list ?? [])
    const times = lists.map(({ seconds }) => seconds)
    return {
      'median, s': quantile(times, 0.5).toFixed(2),
      'slowest, s': quantile(times, 1).toFixed(1),
      'over 1 s': times.filter((seconds) => seconds > 1).length,
      'etcd lists': (await etcdLists(stalled)) - before,
      'stale or failed': USERS - lists.filter(({ value }) => value).length,
    }
  }
}

/** Measures a program that waits for its own writes. Only probes of one object may reach etcd. */
function lateEvents(program: LateEventProgram): Scene['measure'] {
  return async (freeze) => {
    const kube = connectTo(TARGET, new FreshReadSession())
    const objects = kube.resource<KubeObject>('v1', 'configmaps', { namespace: 'default' })
    const cache = new KubeCache()
    const view = cache.of(objects)
    await view.list()
    const stalled = await freeze(() => objects.create({ metadata: { name: 'own' } }))
    await fillCollection(stalled, 'configmaps', FILLER_OBJECTS)
    const before = await fetchedObjects(stalled, 'configmaps')
    const startedAt = performance.now()
    const stale = await program({ objects, view }, STEPS)
    const seconds = (performance.now() - startedAt) / 1000
    const fetched = (await fetchedObjects(stalled, 'configmaps')) - before
    await cache.close()
    await kube.close()
    return {
      'time, s': seconds.toFixed(1),
      'objects from etcd': fetched,
      'from server': cache.stats().fromServer,
      stale,
    }
  }
}

/** Keeps patching the object `own`, until its view shows the object `other` or `signal` aborts. */
type Program = (maps: ResourceClient<KubeObject>, view: CacheView<KubeObject>, signal: AbortSignal) => Promise<void>

/** Measures when a program that reads from a view first sees the object of another client. */
function watcher(program: Program): Scene['measure'] {
  return async (freeze) => {
    const kube = connectTo(TARGET, new FreshReadSession())
    const maps = kube.resource<KubeObject>('v1', 'configmaps', { namespace: 'default' })
    const cache = new KubeCache()
    const view = cache.of(maps)
    await view.list()
    const stalled = await freeze(() => maps.create({ metadata: { name: 'own' } }))
    const startedAt = performance.now()
    await httpOf(stalled.base).post(COLLECTION, { metadata: { name: 'other' } })
    const limit = AbortSignal.timeout(MAX_WATCH_MS)
    await program(maps, view, limit)
    const seconds = limit.aborted ? 'never' : ((performance.now() - startedAt) / 1000).toFixed(1)
    await cache.close()
    await kube.close()
    return { "another client's object seen after, s": seconds }
  }
}

async function readOwnWrites(...[maps, view, signal]: Parameters<Program>): Promise<void> {
  while (!signal.aborted && !(await view.get('other'))) {
    await patchOwn(maps)
    await view.get('own')
    await sleep(WRITE_INTERVAL_MS)
  }
}

async function reconcileWithWrites(...[maps, view, signal]: Parameters<Program>): Promise<void> {
  const seen = new AbortController()
  const controller = new Controller({
    for: view,
    async reconcile({ metadata }) {
      if (metadata?.name === 'other') return seen.abort()
      await sleep(WRITE_INTERVAL_MS)
      await patchOwn(maps)
      controller.enqueue('default/own')
    },
  })
  controller.enqueue('default/own')
  await controller.run({ signal: AbortSignal.any([seen.signal, signal]) })
}

function patchOwn(maps: ResourceClient<KubeObject>): Promise<unknown> {
  return maps.patch('own', { metadata: { labels: { beat: randomUUID() } } })
}
