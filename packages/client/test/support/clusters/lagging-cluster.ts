import type { FakeClock } from '@freshread/core/testing'
import type { KubeServer, KubeServerOptions } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import {
  FreshReadSession,
  KubeClient,
  type KubeClientOptions,
  type ResourceClient,
  type SessionOptions,
} from '../../../src/index.ts'
import { BASE, settle, startCluster } from './cluster.ts'
import { stopTimersWithTest } from './stop-timers.ts'
import { type ConfigMap, clientOf } from '../kube.ts'

export const GATE = { featureGates: { ConsistentListFromCacheSkipTimeoutFallback: true } }
export const GENERATED: ConfigMap = { metadata: { generateName: 'generated-' } }

interface Options {
  readonly server?: KubeServerOptions
  readonly session?: SessionOptions
  readonly client?: Partial<KubeClientOptions>
}

interface LaggingCluster {
  readonly clock: FakeClock
  readonly server: KubeServer
  readonly session: FreshReadSession
  readonly maps: ResourceClient<ConfigMap>
  readonly others: ResourceClient<ConfigMap>
  readonly warnings: string[]
  /** Lets time pass until `promise` settles. Returns its value or error, and the time that it took. */
  readonly timed: <T>(promise: Promise<T>) => Promise<{ value?: T; error?: unknown; ms: number }>
  /** Creates an object now, and another every second until the test ends. */
  readonly keepWriting: (writer: ResourceClient<ConfigMap>) => Promise<ConfigMap>
}

/** A mock server whose cache lags by `lagMs`, and ConfigMap clients with two separate sessions. */
export async function startLagging(lagMs: number, options: Options = {}): Promise<LaggingCluster> {
  const cluster = await startCluster(options.server)
  const { clock, kube: server } = cluster
  onTestFinished(cluster.close)
  stopTimersWithTest(clock)
  const warnings: string[] = []
  const warn = (message: string) => void warnings.push(message)
  const session = new FreshReadSession({ clock, random: () => 0, share: true, warn, ...options.session })
  const fetch = (url: string, init: RequestInit) => cluster.fetch(new Request(url, init))
  const mapsOf = (kube: KubeClient) => kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  const maps = mapsOf(new KubeClient({ baseURL: BASE, session, fetch, ...options.client }))
  server.control.lag(lagMs)

  const timed: LaggingCluster['timed'] = (promise) => {
    const startedAt = clock.now()
    const result = promise.then(
      (value) => ({ value, ms: clock.now() - startedAt }),
      (error: unknown) => ({ error, ms: clock.now() - startedAt }),
    )
    return settle(clock, result)
  }
  const keepWriting: LaggingCluster['keepWriting'] = (writer) => {
    clock.setTimeout(() => void keepWriting(writer), 1000)
    return writer.create(GENERATED)
  }
  return { clock, server, session, maps, others: mapsOf(clientOf(cluster)), warnings, timed, keepWriting }
}
