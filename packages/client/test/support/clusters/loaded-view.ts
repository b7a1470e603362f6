import { onTestFinished } from 'vitest'
import {
  type CacheView,
  FreshReadSession,
  KubeCache,
  type KubeCacheOptions,
  KubeClient,
  type ResourceClient,
  type SessionOptions,
  type ViewOptions,
} from '../../../src/index.ts'
import type { ConfigMap } from '../kube.ts'
import { labelled } from './cache-setup.ts'
import { BASE, type Cluster, settle, startCluster } from './cluster.ts'
import { stopTimersWithTest } from './stop-timers.ts'

export interface Setup {
  readonly session?: SessionOptions
  readonly cache?: KubeCacheOptions
  readonly view?: ViewOptions<ConfigMap>
  readonly derive?: boolean
  readonly isClusterWide?: boolean
}

export interface LoadedView {
  readonly cluster: Cluster
  readonly control: Cluster['kube']['control']
  readonly cache: KubeCache
  readonly kube: KubeClient
  readonly maps: ResourceClient<ConfigMap>
  readonly view: CacheView<ConfigMap>
  /** The times of the requests for ConfigMaps since the view has loaded, by type. */
  readonly sent: Record<'watch' | 'list', number[]>
  /** The URLs of the lists in `sent`. */
  readonly lists: URL[]
  /** A test may set `respond`, which then receives each of those lists first. */
  readonly stub: { respond?: (url: URL, init: RequestInit) => Response | Promise<Response> | undefined }
  readonly watches: { isDead: boolean; fail(): void }[]
  newSession(options?: SessionOptions): FreshReadSession
  run<T>(promise: Promise<T>): Promise<T>
  pass(ms: number): Promise<void>
  write(name?: string): Promise<ConfigMap>
  elapsedMs(): number
}

/** Returns a loaded view of ConfigMaps, and records its later requests. */
export async function startLoadedView({
  session: options,
  cache: cacheOptions,
  view: viewOptions,
  derive,
  isClusterWide,
}: Setup = {}): Promise<LoadedView> {
  const cluster = await startCluster()
  const { clock } = cluster
  const cache = new KubeCache(cacheOptions)
  onTestFinished(async () => {
    await cache.close()
    await cluster.close()
  })
  stopTimersWithTest(clock)
  const sent = { watch: [] as number[], list: [] as number[] }
  const watches: LoadedView['watches'] = []
  const lists: URL[] = []
  const stub: LoadedView['stub'] = {}
  let startedAt = Infinity
  const elapsedMs = () => clock.now() - startedAt
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const { pathname, searchParams } = new URL(url)
    const isWatch = searchParams.has('watch')
    const isCounted = init.method === 'GET' && pathname.endsWith('/configmaps') && searchParams.get('limit') !== '1'
    if (isCounted && elapsedMs() >= 0) sent[isWatch ? 'watch' : 'list'].push(elapsedMs())
    const isList = isCounted && !isWatch && elapsedMs() >= 0
    if (isList) lists.push(new URL(url))
    const response = await ((isList && stub.respond?.(new URL(url), init)) || cluster.fetch(new Request(url, init)))
    if (!isWatch) return response
    const watch = { isDead: false, fail() {} }
    watches.push(watch)
    const relay = new TransformStream<Uint8Array, Uint8Array>({
      start: (stream) => void (watch.fail = () => stream.error(new TypeError('terminated'))),
      transform: (chunk, stream) => void (watch.isDead || stream.enqueue(chunk)),
    })
    return new Response(response.body!.pipeThrough(relay), response)
  }
  const newSession = (given?: SessionOptions) => new FreshReadSession({ clock, random: () => 0.5, warn() {}, ...given })
  const original = new KubeClient({ baseURL: BASE, session: newSession(options), fetch })
  const kube = derive ? original.with({ session: newSession() }) : original
  const maps = kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  const view = cache.of(isClusterWide ? maps.in('') : maps, viewOptions)
  const run = <T>(promise: Promise<T>) => settle(clock, promise)
  const pass = (ms: number) => run(new Promise<void>((resolve) => void clock.setTimeout(resolve, ms)))
  const write = (name = 'a') => run(maps.create(labelled(name)))
  await run(view.list())
  await pass(200)
  startedAt = clock.now()
  const { control } = cluster.kube
  return {
    cluster,
    control,
    cache,
    kube,
    maps,
    view,
    newSession,
    sent,
    lists,
    stub,
    watches,
    run,
    pass,
    write,
    elapsedMs,
  }
}
