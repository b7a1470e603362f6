import type { KubeServerOptions } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import {
  FreshReadSession,
  Informer,
  type InformerOptions,
  KubeCache,
  type KubeCacheOptions,
  KubeClient,
  type ResourceClient,
} from '../../../src/index.ts'
import { BASE, type Cluster, settle, startCluster } from './cluster.ts'
import { stopTimersWithTest } from './stop-timers.ts'
import { type ConfigMap, clientOf } from '../kube.ts'

export const WEB = { labelSelector: 'app=web' }

export function labelled(name: string, app = 'web', metadata: object = {}): ConfigMap {
  return { metadata: { name, labels: { app }, ...metadata } }
}

export function namesOf(items: readonly ConfigMap[] | undefined): string[] | undefined {
  return items?.map(({ metadata }) => metadata.name!).filter((name) => !name.startsWith('kube-'))
}

interface CacheSetup {
  readonly cluster: Cluster
  readonly control: Cluster['kube']['control']
  readonly cache: KubeCache
  readonly kube: KubeClient
  readonly maps: ResourceClient<ConfigMap>
  /** The same ConfigMaps, through another session. */
  readonly others: ResourceClient<ConfigMap>
  /** The reads that `kube` has sent: `get`, `list`, `watch`, `metadata get` or `metadata list`. */
  readonly reads: string[]
  /** Replacement responses by type of read, such as `get` or `metadata list`. */
  readonly overrides: Map<string, () => Response>
  run<T>(promise: Promise<T>): Promise<T>
  /** Starts an informer that logs its events. */
  follow(options?: InformerOptions<ConfigMap>): Promise<{ informer: Informer<ConfigMap>; events: string[] }>
}

export async function setUpCache(server: KubeServerOptions = {}, options?: KubeCacheOptions): Promise<CacheSetup> {
  const cluster = await startCluster(server)
  const cache = new KubeCache(options)
  const stopped = new AbortController()
  onTestFinished(async () => {
    stopped.abort()
    await cache.close()
    await cluster.close()
  })
  stopTimersWithTest(cluster.clock)
  const reads: string[] = []
  const overrides: CacheSetup['overrides'] = new Map()
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const request = new Request(url, init)
    if (request.method !== 'GET') return cluster.fetch(request)
    reads.push(kindOfRead(request))
    return overrides.get(reads.at(-1)!)?.() ?? cluster.fetch(request)
  }
  const session = new FreshReadSession({ clock: cluster.clock, random: () => 0.5, warn: () => {} })
  const kube = new KubeClient({ baseURL: BASE, session, fetch })
  const maps = kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  const others = clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  const run: CacheSetup['run'] = (promise) => settle(cluster.clock, promise)
  const follow: CacheSetup['follow'] = async (informerOptions) => {
    const informer = new Informer(maps, { ...informerOptions, signal: stopped.signal }).start()
    await run(new Promise((resolve) => informer.once('connection', resolve)))
    const events: string[] = []
    for (const type of ['add', 'update', 'delete'] as const) {
      informer.on(type, ({ metadata }: ConfigMap) => void events.push(`${type} ${metadata.name}`))
    }
    reads.length = 0
    return { informer, events }
  }
  return { cluster, control: cluster.kube.control, cache, kube, maps, others, reads, overrides, run, follow }
}

function kindOfRead({ url, headers }: Request): string {
  const { pathname, searchParams } = new URL(url)
  if (searchParams.has('watch')) return 'watch'
  const verb = /\/(configmaps|pods|namespaces|deployments)$/.test(pathname) ? 'list' : 'get'
  return headers.get('accept')?.includes('PartialObjectMetadata') ? `metadata ${verb}` : verb
}
