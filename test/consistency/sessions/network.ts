import { type Clock, delay, type MemoryKV } from '@freshread/core'
import type { KubeServer } from '@freshread/mock-server'
import type { StorageHistory } from '../history/storage-history.ts'
import type { RunLog } from './run-log.ts'

/** The API server URL that every client uses. */
export const BASE = 'http://kube.test'

/** A response header with the attempt's ID, so that the checker can look up how the response was produced. */
export const ATTEMPT_HEADER = 'x-try'
/** A request header that identifies a write. Retries of the write have the same value. */
export const WRITE_ID_HEADER = 'x-write'

/** The faults that the network can inject into a request. */
export const NETWORK_FAULTS = [
  'refused',
  'lost',
  'cut',
  'throttled',
  'overloaded',
  'bad gateway',
  'gateway timeout',
  'crashed after it',
  'silent',
] as const

export type NetworkFault = (typeof NETWORK_FAULTS)[number]

/** The routing, delays and fault to apply to one request. */
export interface Delivery {
  /** The replica that serves the request. Default: round robin. */
  readonly replica?: number | undefined
  /** The delay before the request reaches the server. */
  readonly requestDelayMs?: number | undefined
  /** The delay before the response reaches the client. */
  readonly responseDelayMs?: number | undefined
  readonly fault?: NetworkFault | undefined
}

/** One request as it was sent and served. */
export interface Attempt {
  readonly id: number
  readonly request: string
  /** The query's `resourceVersion`; `''` for none. */
  readonly resourceVersion: string
  /** The write's ID, if the request can change the storage. */
  readonly write: string | undefined
  readonly replica: number
  /** The storage's history when the request reached the server. `arrivedAt` is its revision at that time. */
  readonly history: StorageHistory
  readonly arrivedAt: number
  /** The storage's revision when the server responded, or `undefined` if it has not responded. */
  respondedAt: number | undefined
  /** The response's status, even if the client never received it. 0 if there was no response. */
  status: number
  /** Whether the client cannot know if the request took effect. */
  open: boolean
}

interface Server {
  fetch(request: Request): Promise<Response>
}

/** Simulates a load balancer in front of the replicas, with injected delays and faults. */
export class Network {
  readonly attempts: Attempt[] = []
  /** The routing, delays and faults for the next requests, in order. */
  readonly deliveries: Delivery[] = []
  history: StorageHistory
  readonly #clock: Clock
  readonly #storage: Pick<MemoryKV, 'revision'>
  readonly #servers: readonly Server[]
  readonly #log: RunLog
  /** Keeps Requests alive, because a garbage-collected Request no longer follows its caller's signal. */
  readonly #retained: unknown[] = []
  /** The storage's revision after each response since the last restore, oldest first. */
  #checkpoints: { readonly time: number; readonly revision: number }[] = []
  #turn = 0
  /** True while a backup is being restored. All connections are then refused. */
  #down = false

  constructor(
    clock: Clock,
    storage: Pick<MemoryKV, 'revision'>,
    servers: readonly Server[],
    history: StorageHistory,
    log: RunLog,
  ) {
    this.#clock = clock
    this.#storage = storage
    this.#servers = servers
    this.#log = log
    this.history = history
  }

  /** The `fetch` that clients use to reach the replicas. */
  readonly fetch = async (input: Request | URL | string, init?: RequestInit): Promise<Response> => {
    const request = new Request(input, init)
    this.#retained.push(input, request)
    const delivery = this.deliveries.shift() ?? {}
    const replica = (delivery.replica ?? this.#turn++) % this.#servers.length
    const { pathname, search, searchParams } = new URL(request.url)
    const { fault } = delivery
    if (fault !== undefined) this.#log.counts.faults++
    if (delivery.requestDelayMs) await delay(this.#clock, delivery.requestDelayMs, request.signal)
    const attempt: Attempt = {
      id: this.attempts.length,
      request: `${request.method} ${decodeURIComponent(pathname + search)}`,
      resourceVersion: searchParams.get('resourceVersion') ?? '',
      write: writeIdOf(request),
      replica,
      history: this.history,
      arrivedAt: this.#storage.revision,
      respondedAt: undefined,
      status: 0,
      open: true,
    }
    this.attempts.push(attempt)
    const response = await this.#respond(request, attempt, fault)
    if (delivery.responseDelayMs) await delay(this.#clock, delivery.responseDelayMs, request.signal)
    attempt.open = response.status >= 500
    response.headers.set(ATTEMPT_HEADER, String(attempt.id))
    return response
  }

  /** A revision that storage had certainly reached `ms` milliseconds ago. */
  revisionAgo(ms: number): number {
    const time = this.#clock.now() - ms
    return this.#checkpoints.findLast((checkpoint) => checkpoint.time <= time)?.revision ?? 0
  }

  /** Restores a snapshot of the storage while all servers are down, as etcd's documentation requires. */
  async restore(
    storage: MemoryKV,
    servers: readonly KubeServer[],
    snapshot: ReturnType<MemoryKV['snapshot']>,
  ): Promise<void> {
    this.#down = true
    this.#checkpoints = []
    storage.restore(snapshot)
    this.history = this.history.restoredTo(snapshot.revision)
    this.history.follow(storage)
    for (const server of servers) await server.control.restart()
    this.#down = false
  }

  async #respond(request: Request, attempt: Attempt, fault: NetworkFault | undefined): Promise<Response> {
    const append = (what: string): unknown =>
      this.#log.append(`  replica ${attempt.replica + 1} at ${attempt.arrivedAt}: ${attempt.request} → ${what}`)
    const injected = INJECTED_RESPONSES[fault as keyof typeof INJECTED_RESPONSES]
    if (this.#down || fault === 'refused') {
      append('connection refused')
      attempt.open = false
      throw broken('ECONNREFUSED')
    }
    if (fault === 'silent') {
      append('no answer')
      return new Promise((_, reject) => {
        request.signal.addEventListener('abort', () => reject(request.signal.reason as Error))
      })
    }
    if (injected !== undefined) {
      append(`${fault}, ${injected.status}`)
      attempt.status = injected.status
      return new Response(injected.body, { status: injected.status, headers: injected.headers })
    }
    const response = await this.#servers[attempt.replica]!.fetch(request)
    attempt.status = response.status
    attempt.respondedAt = this.#storage.revision
    this.#checkpoints.push({ time: this.#clock.now(), revision: attempt.respondedAt })
    append(fault === undefined ? String(response.status) : `${response.status}, ${fault}`)
    if (fault === undefined) return response
    if (fault === 'cut') return new Response(response.body && cutOff(response.body), response)
    await response.body?.cancel()
    if (fault === 'lost') throw broken('ECONNRESET')
    return new Response('{"kind":"Status","status":"Failure","message":"etcdserver: leader changed","code":500}', {
      status: 500,
      headers: { 'content-type': 'application/json' },
    })
  }
}

/** The responses that the network returns itself, without calling an API server. */
const INJECTED_RESPONSES: Partial<
  Record<NetworkFault, { status: number; headers: Record<string, string>; body: string }>
> = {
  throttled: { status: 429, headers: { 'retry-after': '1', 'content-type': 'text/plain' }, body: 'Too many requests' },
  overloaded: { status: 503, headers: { 'content-type': 'text/plain' }, body: 'upstream connect error' },
  'bad gateway': { status: 502, headers: { 'content-type': 'text/html' }, body: '<h1>502 Bad Gateway</h1>' },
  'gateway timeout': { status: 504, headers: { 'content-type': 'text/html' }, body: '<h1>504 Gateway Timeout</h1>' },
}

/** A held write's probes are GETs that copy its headers, so the header alone does not identify a write. */
function writeIdOf({ method, url, headers }: Request): string | undefined {
  if (method === 'GET' || new URL(url).searchParams.has('dryRun')) return undefined
  return headers.get(WRITE_ID_HEADER) ?? undefined
}

function broken(code: string): TypeError {
  return new TypeError('fetch failed', { cause: Object.assign(new Error(code), { code }) })
}

/** Delivers half of a body's first chunk, and then resets the connection. */
function cutOff(body: ReadableStream<Uint8Array>): ReadableStream<Uint8Array> {
  const reader = body.getReader()
  let cut = false
  return new ReadableStream<Uint8Array>({
    async pull(controller) {
      if (cut) return controller.error(broken('ECONNRESET'))
      cut = true
      const { value = new Uint8Array() } = await reader.read()
      controller.enqueue(value.subarray(0, value.length / 2))
      await reader.cancel()
    },
    cancel: () => reader.cancel(),
  })
}
