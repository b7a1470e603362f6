// Adds a program's latency and faults, and records when each write is sent and applied.
import type { Clock } from '@freshread/client'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { abortable } from '../../../packages/client/src/lib/deadline.ts'
import { refusedConnection } from '../operations/interruptions.ts'
import type { Handler } from '../stalls/network.ts'
import type { Fetch } from '../wiring/transports.ts'
import type { Fault, Program } from './program.ts'
import { callOf } from './requests.ts'

type Conditions = Pick<Program, 'faults' | 'latenciesMs' | 'retryAfterSeconds'>

export class Network {
  /** The time of each call's first attempt. */
  readonly sentMs: Map<number, number> = new Map()
  /** The calls in the order in which the server applied them. */
  readonly applied: number[] = []
  readonly #clock: Clock
  readonly #program: Conditions
  readonly #server: Handler
  #requests = 0

  /** @param clock is at 0 when the program starts */
  constructor(clock: Clock, program: Conditions, server: Handler) {
    this.#clock = clock
    this.#program = program
    this.#server = server
  }

  readonly fetch: Fetch = async (input, init) => {
    // Use the caller's own signal, because a copy stops following it once its Request has been collected.
    const signal = init?.signal ?? (input instanceof Request ? input.signal : undefined)
    signal?.throwIfAborted()
    // An abort does not stop a request that is already in flight.
    return abortable(this.#carry(new Request(input, { ...init, signal: null })), signal)
  }

  async #carry(request: Request): Promise<Response> {
    const { latenciesMs, retryAfterSeconds } = this.#program
    const latencyMs = latenciesMs[this.#requests++ % latenciesMs.length]!
    const id = callOf(request)
    const isWrite = request.method !== 'GET'
    if (isWrite && !this.sentMs.has(id)) this.sentMs.set(id, this.#clock.now())
    await delay(this.#clock, latencyMs)
    if (this.#has('outage')) throw new TypeError('fetch failed', { cause: refusedConnection() })
    const response = this.#has('throttling')
      ? new Response('Too many requests', { status: 429, headers: { 'retry-after': String(retryAfterSeconds) } })
      : await this.#server(request)
    if (isWrite && response.ok) this.applied.push(id)
    await delay(this.#clock, latencyMs)
    return response
  }

  #has(fault: Fault['kind']): boolean {
    const now = this.#clock.now()
    return this.#program.faults.some(
      ({ kind, fromMs, durationMs }) => kind === fault && fromMs <= now && now < fromMs + durationMs,
    )
  }
}
