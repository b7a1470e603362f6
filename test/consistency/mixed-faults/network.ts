// Applies a program's faults to its requests, and records what happens to each.
import { AsyncLocalStorage } from 'node:async_hooks'
import type { Clock } from '@freshread/client'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { abortable } from '../../../packages/client/src/lib/deadline.ts'
import { refusedConnection, resetConnection } from '../operations/interruptions.ts'
import type { Handler } from '../stalls/network.ts'
import type { Fetch } from '../wiring/transports.ts'
import type { Fault, Program } from './program.ts'

const LATENCY_MS = 5

/** One HTTP request. Times are from the program's start. */
export interface Attempt {
  /** The index of the call that has sent it. It is `undefined` for a probe that a fake timer has started. */
  readonly call: number | undefined
  readonly method: string
  readonly url: URL
  readonly sentMs: number
  /** It is `undefined` if the request has hung or was aborted. */
  endedMs?: number
  status?: number
  retryAfterMs?: number
  fault?: Fault['kind'] | undefined
  /** The server has stored the write. */
  isApplied?: boolean
}

export class Network {
  readonly attempts: Attempt[] = []
  /** Holds the index of the running call. A header would keep reads from sharing a request. */
  readonly caller: AsyncLocalStorage<number> = new AsyncLocalStorage()
  /** The part of an HTTP agent that a session uses. A request takes one of these dead sockets while any is left. */
  readonly agent: { readonly freeSockets: Record<string, { destroy(): void }[]> }
  readonly #deadSockets: { destroy(): void }[] = []
  readonly #clock: Clock
  readonly #startedAt: number
  readonly #faults: Program['faults']
  readonly #server: Handler
  readonly #random: () => number

  constructor(clock: Clock, { faults }: Program, server: Handler, random: () => number) {
    this.#clock = clock
    this.#startedAt = clock.now()
    this.#faults = faults
    this.#server = server
    this.#random = random
    this.agent = { freeSockets: { 'kube.test:80:': this.#deadSockets } }
    const count = faults.find((fault) => fault.kind === 'dead-sockets')?.count ?? 0
    while (this.#deadSockets.length < count) this.#deadSockets.push({ destroy: () => void this.#deadSockets.pop() })
  }

  get elapsedMs(): number {
    return this.#clock.now() - this.#startedAt
  }

  readonly fetch: Fetch = async (input, init) => {
    const signal = init?.signal ?? (input instanceof Request ? input.signal : undefined)
    signal?.throwIfAborted()
    const request = new Request(input, { ...init, signal: null })
    const { method, url } = request
    const attempt: Attempt = { call: this.caller.getStore(), method, url: new URL(url), sentMs: this.elapsedMs }
    this.attempts.push(attempt)
    // An abort does not stop a request that is already in flight.
    const response = await abortable(this.#carry(request, attempt), signal)
    const retryAfterMs = Number(response.headers.get('retry-after')) * 1000
    Object.assign(attempt, { endedMs: this.elapsedMs, status: response.status, retryAfterMs })
    return response
  }

  async #carry(request: Request, attempt: Attempt): Promise<Response> {
    const hits = this.#faults.filter(
      ({ fromMs, untilMs, share }) => fromMs <= attempt.sentMs && attempt.sentMs < untilMs && this.#random() < share,
    )
    const fault = hits.find(({ kind }) =>
      kind === 'dead-sockets' ? this.#deadSockets.pop() : kind !== 'stall' && kind !== 'slow',
    )
    attempt.fault = fault?.kind
    await delay(this.#clock, hits.find((each) => each.kind === 'slow')?.ms ?? LATENCY_MS)
    switch (fault?.kind) {
      case 'hang':
      case 'dead-sockets':
        return new Promise(() => {})
      case 'refused':
        throw new TypeError('fetch failed', { cause: refusedConnection() })
      case 'rate-limit':
        return new Response('rate limited', { status: 429 })
      case 'gateway':
        return new Response('no healthy upstream', { status: fault.status })
      case 'throttling': {
        const doubled = 2 ** Math.floor(Math.log2(1 + (attempt.sentMs - fault.fromMs) / 1000))
        const seconds = fault.retryAfter === 'doubling' ? Math.min(32, doubled) : fault.retryAfter
        return new Response('Too many requests', { status: 429, headers: { 'retry-after': String(seconds) } })
      }
      default: {
        const response = await this.#server(request)
        attempt.isApplied = request.method !== 'GET' && response.ok
        if (fault) throw new TypeError('fetch failed', { cause: resetConnection() })
        return response
      }
    }
  }
}
