// The path between the clients and the servers. It adds latency and faults, and records each caller's reads.
import type { Clock } from '@freshread/client'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import type { Program, Step } from './program.ts'

export type Handler = (request: Request) => Promise<Response>

export const CALLER_HEADER = 'x-caller'
/** How long the server waits for its cache. */
export const BLOCK_TIMEOUT_MS = 3000

/** One request of a read. Times count from the start of the read. */
export interface Exchange {
  readonly sentMs: number
  /**
   * The request's resourceVersion:
   * - `none`: absent.
   * - `any`: 0.
   * - `pin`: the version that the session requires.
   * - `named`: the version with which a consistent read is retried, after a lagging cache caused a 429.
   */
  readonly version: 'none' | 'any' | 'pin' | 'named'
  readonly resourceVersion: string | null
  readonly hasLimit: boolean
  /** When the response arrived, or the request failed. */
  endedMs?: number
  response?: { readonly ms: number; readonly status: number; readonly retryAfterMs: number }
}

export class Network {
  readonly #clock: Clock
  readonly #program: Program
  readonly #replicas: readonly Handler[]
  #step: Step | undefined
  #startedAt = 0
  readonly #exchanges = new Map<string, Exchange[]>()

  constructor(clock: Clock, program: Program, replicas: readonly Handler[]) {
    this.#clock = clock
    this.#program = program
    this.#replicas = replicas
  }

  /** Applies a step's replica and faults to the reads from now on. */
  begin(step: Step): void {
    this.#step = step
    this.#startedAt = this.#clock.now()
    this.#exchanges.clear()
  }

  exchangesOf(caller: string): Exchange[] {
    if (!this.#exchanges.has(caller)) this.#exchanges.set(caller, [])
    return this.#exchanges.get(caller)!
  }

  readonly handle: Handler = async (request) => {
    const { searchParams } = new URL(request.url)
    // Do not record the session's own checks as attempts: the list that detects a restored backup, and a write's probes.
    const isCheck = searchParams.get('limit') === '1' || request.url.includes('freshread-probe')
    if (request.method !== 'GET' || isCheck) return this.#carry(request, this.#replicas[0]!)

    const exchanges = this.exchangesOf(request.headers.get(CALLER_HEADER)!)
    const exchange: Exchange = {
      sentMs: this.#elapsedMs,
      version: kindOf(searchParams.get('resourceVersion'), exchanges),
      resourceVersion: searchParams.get('resourceVersion'),
      hasLimit: searchParams.has('limit'),
    }
    const step = this.#step!
    const handler = faultFor(step, exchange, exchanges) ?? this.#replicas[step.replica % this.#replicas.length]!
    exchanges.push(exchange)
    const response = await this.#carry(request, handler).finally(() => (exchange.endedMs = this.#elapsedMs))
    const retryAfterMs = Number(response.headers.get('retry-after')) * 1000
    exchange.response = { ms: this.#elapsedMs, status: response.status, retryAfterMs }
    const isSlow = response.ok && typeof step.read !== 'number' && this.#program.bodyMs > 0
    return isSlow ? this.#withSlowBody(response, request.signal) : response
  }

  async #carry(request: Request, handler: Handler): Promise<Response> {
    const oneWayMs = this.#program.latencyMs / 2
    if (oneWayMs > 0) await delay(this.#clock, oneWayMs, request.signal)
    const response = await handler(request)
    if (oneWayMs > 0) await delay(this.#clock, oneWayMs, request.signal)
    return response
  }

  #withSlowBody(response: Response, signal: AbortSignal): Response {
    const gate = new TransformStream({ start: () => delay(this.#clock, this.#program.bodyMs, signal) })
    return new Response(response.body!.pipeThrough(gate), response)
  }

  get #elapsedMs(): number {
    return this.#clock.now() - this.#startedAt
  }
}

function kindOf(resourceVersion: string | null, earlier: readonly Exchange[]): Exchange['version'] {
  if (!resourceVersion) return 'none'
  if (resourceVersion === '0') return 'any'
  const hasTimedOut = ({ version, sentMs, response }: Exchange): boolean =>
    version === 'none' && response?.status === 429 && response.ms - sentMs >= BLOCK_TIMEOUT_MS
  return earlier.some(hasTimedOut) ? 'named' : 'pin'
}

function faultFor({ fault, read }: Step, { sentMs, hasLimit }: Exchange, earlier: Exchange[]): Handler | undefined {
  if (!fault || sentMs < fault.afterMs) return undefined
  const { kind, afterMs, seconds } = fault
  if (kind === 'throttled' || kind === 'initializing') {
    if (sentMs >= afterMs + seconds[0]! * 1000) return undefined
    if (kind === 'throttled') return failure(429, seconds[0])
    return typeof read === 'number' || hasLimit ? undefined : failure(429, seconds[0], 'storage is (re)initializing')
  }
  const index = earlier.filter((exchange) => exchange.sentMs >= afterMs).length
  if (index >= seconds.length) return undefined
  if (kind !== 'reset') return failure(kind, seconds[index])
  return () => Promise.reject(new TypeError('fetch failed', { cause: { code: 'ECONNRESET' } }))
}

function failure(status: number, retryAfterSeconds: number | undefined, message?: string): Handler {
  const init = { status, headers: retryAfterSeconds ? { 'retry-after': String(retryAfterSeconds) } : {} }
  return async () => (message ? Response.json({ kind: 'Status', message }, init) : new Response('Injected fault', init))
}
