import type { Clock } from '@freshread/client'
import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import type { ServerVersion } from '../../../packages/client/test/support/clusters/server-versions.ts'
import { StorageHistory } from '../history/storage-history.ts'
import { connect } from '../sessions/connection.ts'
import type { ServerFault } from './step.ts'

/** API servers that share one storage. */
export interface Cluster extends AsyncDisposable {
  readonly clock: Clock
  /** Whether the clock is fake. Only then are the durations of reads exact enough to check. */
  readonly hasFakeTime: boolean
  readonly servers: readonly { fetch(request: Request): Promise<Response> }[]
  /** The recorded changes of the storage. The record may be a few milliseconds behind. */
  readonly history: StorageHistory
  /** Returns a revision at least as new as every resourceVersion that the servers have returned. */
  currentRevision(): Promise<number>
  pass(ms: number): Promise<void>
  inject(fault: ServerFault): Promise<void>
}

/** Two mock servers on a fake clock. */
export async function mockCluster(
  resource: string,
  { emulatedVersion, skipFallback }: ServerVersion,
): Promise<Cluster> {
  const clock = new FakeClock()
  const shared = new MemoryKV({ clock })
  const featureGates = skipFallback ? { ConsistentListFromCacheSkipTimeoutFallback: true } : {}
  const servers = [0, 1].map(() => {
    const storage = connect(shared, (key) =>
      [resource, 'namespaces'].some((each) => key.startsWith(`/registry/${each}/`)),
    )
    return createKubeServer({ clock, storage, emulatedVersion, featureGates, journalLimit: 1 })
  })
  const history = new StorageHistory()
  history.follow(shared)
  for (const server of servers) await server.ready()
  return {
    clock,
    hasFakeTime: true,
    servers,
    history,
    currentRevision: async () => shared.revision,
    pass: (ms) => clock.step(ms),
    async inject(fault) {
      const { control } = servers[fault.server]!
      if ('ms' in fault) control.lag(fault.ms, { resource: fault.do === 'lag' ? resource : 'namespaces' })
      else await control[fault.do]()
    },
    async [Symbol.asyncDispose]() {
      for (const server of servers) await server.close()
      await shared.close()
    },
  }
}
