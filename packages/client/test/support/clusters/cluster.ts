import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '@freshread/mock-server'
import { RealTimeClock, connectRealServer, usesRealServer } from './real-cluster.ts'

/** API server replicas behind a simulated proxy, which can inject failures. */
export interface Cluster {
  readonly clock: FakeClock
  readonly servers: readonly KubeServer[]
  /** The first replica, for tests that use only one. */
  readonly kube: KubeServer
  /** Sends a request to the replicas in round-robin order. Rejects on a simulated connection failure. */
  readonly fetch: (request: Request) => Promise<Response>
  /** A queue of handlers. Each one responds to one upcoming request in place of the server. */
  readonly instead: ((request: Request) => Response | Promise<Response>)[]
  /** The path and query of each request sent, prefixed with the method unless it is GET. */
  readonly sent: string[]
  close(): Promise<void>
}

/** The base URL of the test cluster. */
export const BASE = 'http://kube.test'
export const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'

/** Starts `replicas` servers that share a storage and a clock. */
export async function startCluster(options: KubeServerOptions & { readonly replicas?: number } = {}): Promise<Cluster> {
  const { replicas = 1, ...server } = options
  const clock = usesRealServer ? new RealTimeClock() : new FakeClock()
  const storage = replicas > 1 ? new MemoryKV({ clock }) : undefined
  const servers = Array.from({ length: replicas }, () =>
    usesRealServer
      ? connectRealServer(CONFIG_MAPS)
      : createKubeServer({ clock, ...(storage && { storage }), ...server }),
  )
  const instead: Cluster['instead'] = []
  const sent: string[] = []
  let turn = 0
  const cluster: Cluster = {
    clock,
    servers,
    kube: servers[0]!,
    instead,
    sent,
    async fetch(request) {
      const url = new URL(request.url)
      sent.push((request.method === 'GET' ? '' : `${request.method} `) + url.pathname + url.search)
      const answer = instead.shift()
      return answer ? answer(request) : servers[turn++ % servers.length]!.fetch(request)
    },
    async close() {
      for (const server of servers) await server.close()
      await storage?.close()
    },
  }
  const pods = cluster.fetch(new Request(`${BASE}${CONFIG_MAPS}?resourceVersion=0`))
  await settle(clock, pods)
  for (const other of servers.slice(1)) await settle(clock, other.fetch(`${BASE}${CONFIG_MAPS}?resourceVersion=0`))
  turn = 0
  sent.length = 0
  return cluster
}

/** Advances the fake clock in small steps until the promise settles. */
export async function settle<T>(clock: FakeClock, promise: Promise<T>, realMs = 0): Promise<T> {
  const state = { settled: false }
  const end = (): void => void (state.settled = true)
  promise.then(end, end)
  for (let i = 0; !state.settled; i++) {
    if (i === 5000) throw new Error('it never settled')
    // Wait in real time too, because sockets do not follow the fake clock.
    if (realMs) await new Promise((resolve) => setTimeout(resolve, realMs))
    else await new Promise((resolve) => setImmediate(resolve))
    if (!state.settled) await clock.step(100)
  }
  return promise
}

/** Throws the error that `fetch` throws when a connection is reset. */
export function breakConnection(): never {
  throw new TypeError('fetch failed', { cause: new Error('ECONNRESET') })
}
