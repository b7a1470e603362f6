import { type Clock, delay, type MemoryKV } from '@freshread/core'
import type { KubeServer } from '@freshread/mock-server'
import type { StorageHistory } from '../history/storage-history.ts'
import type { Story } from './story.ts'

/** The API server URL that every client uses. */
export const BASE = 'http://kube.test'

/** A response header with the attempt's ID, so that the checker can look up how the response was produced. */
export const TRY = 'x-try'
/** A request header that identifies a write. Retries of the write have the same value. */
export const WRITE = 'x-write'

/** The faults that the network can inject into a request. */
export const TROUBLES = [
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

export type Trouble = (typeof TROUBLES)[number]

/** The routing, delays and fault to apply to one request. */
export interface Way {
  /** The replica that serves the request. Default: round robin. */
  readonly replica?: number | undefined
  /** The delay before the request reaches the server. */
  readonly thereMs?: number | undefined
  /** The delay before the response reaches the client. */
  readonly backMs?: number | undefined
  readonly trouble?: Trouble | undefined
}

/** One request as it was sent and served. */
export interface Try {
  readonly id: number
  readonly request: string
  /** The query's `resourceVersion`; `''` for none. */
  readonly resourceVersion: string
  readonly write: string | undefined
  readonly replica: number
  /** The storage's history when the request reached the server. `arrivedAt` is its revision at that time. */
  readonly history: StorageHistory
  readonly arrivedAt: number
  /** The storage's revision when the server responded, or `undefined` if it has not responded. */
  answeredAt: number | undefined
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
  readonly tries: Try[] = []
  /** The routing, delays and faults for the next requests, in order. */
  readonly ways: Way[] = []
  history: StorageHistory
  readonly #clock: Clock
  readonly #storage: Pick<MemoryKV, 'revision'>
  readonly #servers: readonly Server[]
  readonly #story: Story
  /** Keeps Requests alive, because a garbage-collected Request no longer follows its caller's signal. */
  readonly #held: unknown[] = []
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
    story: Story,
  ) {
    this.#clock = clock
    this.#storage = storage
    this.#servers = servers
    this.#story = story
    this.history = history
  }

  /** The `fetch` that clients use to reach the replicas. */
  readonly fetch = async (input: Request | URL | string, init?: RequestInit): Promise<Response> => {
    const request = new Request(input, init)
    this.#held.push(input, request)
    const way = this.ways.shift() ?? {}
    const replica = (way.replica ?? this.#turn++) % this.#servers.length
    const { pathname, search, searchParams } = new URL(request.url)
    const { trouble } = way
    if (trouble !== undefined) this.#story.counts.faults++
    if (way.thereMs) await delay(this.#clock, way.thereMs, request.signal)
    const one: Try = {
      id: this.tries.length,
      request: `${request.method} ${decodeURIComponent(pathname + search)}`,
      resourceVersion: searchParams.get('resourceVersion') ?? '',
      write: request.headers.get(WRITE) ?? undefined,
      replica,
      history: this.history,
      arrivedAt: this.#storage.revision,
      answeredAt: undefined,
      status: 0,
      open: true,
    }
    this.tries.push(one)
    const response = await this.#answer(request, one, trouble)
    if (way.backMs) await delay(this.#clock, way.backMs, request.signal)
    one.open = response.status >= 500
    response.headers.set(TRY, String(one.id))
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

  async #answer(request: Request, one: Try, trouble: Trouble | undefined): Promise<Response> {
    const tell = (what: string): unknown =>
      this.#story.tell(`  replica ${one.replica + 1} at ${one.arrivedAt}: ${one.request} → ${what}`)
    const made = MADE[trouble as keyof typeof MADE]
    if (this.#down || trouble === 'refused') {
      tell('connection refused')
      throw broken('ECONNREFUSED')
    }
    if (trouble === 'silent') {
      tell('no answer')
      return new Promise((_, reject) => {
        request.signal.addEventListener('abort', () => reject(request.signal.reason as Error))
      })
    }
    if (made !== undefined) {
      tell(`${trouble}, ${made.status}`)
      one.status = made.status
      return new Response(made.body, { status: made.status, headers: made.headers })
    }
    const response = await this.#servers[one.replica]!.fetch(request)
    one.status = response.status
    one.answeredAt = this.#storage.revision
    this.#checkpoints.push({ time: this.#clock.now(), revision: one.answeredAt })
    tell(trouble === undefined ? String(response.status) : `${response.status}, ${trouble}`)
    if (trouble === undefined) return response
    if (trouble === 'cut') return new Response(response.body && cutOff(response.body), response)
    await response.body?.cancel()
    if (trouble === 'lost') throw broken('ECONNRESET')
    return new Response('{"kind":"Status","status":"Failure","message":"etcdserver: leader changed","code":500}', {
      status: 500,
      headers: { 'content-type': 'application/json' },
    })
  }
}

/** The responses that the network returns itself, without calling an API server. */
const MADE: Partial<Record<Trouble, { status: number; headers: Record<string, string>; body: string }>> = {
  throttled: { status: 429, headers: { 'retry-after': '1', 'content-type': 'text/plain' }, body: 'Too many requests' },
  overloaded: { status: 503, headers: { 'content-type': 'text/plain' }, body: 'upstream connect error' },
  'bad gateway': { status: 502, headers: { 'content-type': 'text/html' }, body: '<h1>502 Bad Gateway</h1>' },
  'gateway timeout': { status: 504, headers: { 'content-type': 'text/html' }, body: '<h1>504 Gateway Timeout</h1>' },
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
