import { setTimeout as sleep } from 'node:timers/promises'
import { type KubeObject, systemClock } from '@freshread/core'
import { RealServer, defaultPort } from '../../support/real-server/real-server.ts'
import { linesOf } from '../history/lines.ts'
import { StorageHistory } from '../history/storage-history.ts'
import type { Cluster } from './cluster.ts'
import { lagging } from './lagging.ts'
import { ALL_NAMESPACES, TENANTS } from './objects.ts'

interface EtcdEntry {
  readonly key: string
  /** Absent after a deletion. */
  readonly value?: string
  readonly mod_revision: string
}

interface EtcdResponse {
  readonly header: { readonly revision: string }
  readonly kvs?: readonly EtcdEntry[]
}

/** How many ports each `RealServer` takes. */
const PORTS = 6
/** Lets the history be read from etcd without decoding protobuf. */
const JSON_STORAGE = ['--storage-media-type=application/json']

/** Real kube-apiservers that share one etcd. */
export class RealServers implements AsyncDisposable {
  readonly #servers: readonly RealServer[]

  /** @param apiServer the path of kube-apiserver. Default: the binary from `pnpm oracle build` */
  constructor(count: number, apiServer?: string, gates: Readonly<Record<string, boolean>> = {}) {
    const options = { flags: JSON_STORAGE, gates, ...(apiServer && { apiServer }) }
    const first = new RealServer(options)
    const others = Array.from(
      { length: count - 1 },
      (_, index) => new RealServer({ port: defaultPort + PORTS * (index + 1), etcdOf: first, ...options }),
    )
    this.#servers = [first, ...others]
  }

  async start(): Promise<void> {
    for (const server of this.#servers) await server.start()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of this.#servers.toReversed()) await server.stop()
  }

  /** Removes the objects of earlier histories, and starts recording the storage. */
  async cluster(resource: string): Promise<Cluster> {
    const stopped = new AbortController()
    const history = new StorageHistory()
    for (const namespace of ALL_NAMESPACES) await this.#callEtcd('kv/deleterange', rangeOf(`${resource}/${namespace}/`))
    for (const name of TENANTS) await this.#callEtcd('kv/deleterange', { key: btoa(`/registry/namespaces/${name}`) })
    // Record the remaining namespaces, which keep their labels from earlier runs.
    const { header, kvs = [] } = await this.#callEtcd('kv/range', rangeOf('namespaces/'))
    for (const kv of kvs.toSorted((a, b) => Number(a.mod_revision) - Number(b.mod_revision))) addTo(history, kv)
    const request = { create_request: { ...rangeOf(''), start_revision: Number(header.revision) + 1 } }
    const recording = record(await this.#postToEtcd('watch', request, stopped.signal), history, stopped.signal)
    // Let the servers' watch caches drop the removed objects, which the new history does not contain.
    await sleep(1000)
    const proxies = this.#servers.map(({ base }) => new ServerProxy(base))
    return {
      clock: systemClock,
      hasFakeTime: false,
      servers: proxies,
      history,
      currentRevision: () => this.#revision(),
      pass: (ms) => sleep(ms),
      inject: async (fault) => {
        const index = fault.server % proxies.length
        if (fault.do === 'lag') await this.#servers[index]!.control('lag', { ms: String(fault.ms) })
        else if (fault.do === 'lag namespaces') proxies[index]!.namespaceLag.ms = fault.ms
        else if (fault.do === 'freeze' || fault.do === 'thaw') await this.#servers[index]!.control(fault.do, {})
        // Simulate restarts and compaction by dropping the watches, because a real restart takes longer than a run.
        else proxies[index]!.dropWatches()
      },
      async [Symbol.asyncDispose]() {
        stopped.abort()
        await recording
      },
    }
  }

  async #revision(): Promise<number> {
    return Number((await this.#callEtcd('kv/range', { key: btoa('/') })).header.revision)
  }

  async #callEtcd(method: string, body: object): Promise<EtcdResponse> {
    return (await this.#postToEtcd(method, body)).json() as Promise<EtcdResponse>
  }

  async #postToEtcd(method: string, body: object, signal: AbortSignal | null = null): Promise<Response> {
    const url = `${this.#servers[0]!.etcdBase}/v3/${method}`
    const response = await fetch(url, { method: 'POST', body: JSON.stringify(body), signal })
    if (!response.ok) throw new Error(`${url}: ${response.status} ${await response.text()}`)
    return response
  }
}

/** Sends requests for any host to one server. */
class ServerProxy {
  /** Delays only the watches of Namespaces. The server's own lag control would delay every resource. */
  readonly namespaceLag = { ms: 0 }
  readonly #base: string
  #watches = new AbortController()

  constructor(base: string) {
    this.#base = base
  }

  async fetch(request: Request): Promise<Response> {
    const { pathname, search, searchParams } = new URL(request.url)
    const signal = searchParams.has('watch') ? AbortSignal.any([request.signal, this.#watches.signal]) : request.signal
    const { method, headers } = request
    const body = request.body && (await request.arrayBuffer())
    const response = await fetch(this.#base + pathname + search, { method, headers, body, signal })
    // Always return a new Response, because the headers of a fetched response are immutable.
    const isLagging = pathname.endsWith('/namespaces') && searchParams.has('watch')
    return new Response(
      isLagging ? response.body?.pipeThrough(lagging(systemClock, this.namespaceLag)) : response.body,
      response,
    )
  }

  dropWatches(): void {
    const cause = Object.assign(new Error('ECONNRESET'), { code: 'ECONNRESET' })
    this.#watches.abort(new TypeError('terminated', { cause }))
    this.#watches = new AbortController()
  }
}

/** @param directory ends with `/`, unless it is empty */
function rangeOf(directory: string): { key: string; range_end: string } {
  const key = `/registry/${directory}`
  // `0` is the character after `/`.
  return { key: btoa(key), range_end: btoa(`${key.slice(0, -1)}0`) }
}

function addTo(history: StorageHistory, { key, value, mod_revision }: EtcdEntry): void {
  const object = value ? (JSON.parse(Buffer.from(value, 'base64').toString()) as KubeObject) : undefined
  history.record(atob(key), { revision: Number(mod_revision), object })
}

async function record(watch: Response, history: StorageHistory, signal: AbortSignal): Promise<void> {
  try {
    for await (const lines of linesOf(watch.body!)) {
      const events = lines.flatMap(
        (line) => (JSON.parse(line) as { result: { events?: { kv: EtcdEntry }[] } }).result.events ?? [],
      )
      for (const { kv } of events) addTo(history, kv)
    }
  } catch (error) {
    if (!signal.aborted) throw error
  }
}
