// With `resilient`, a write waits before it is sent while its cluster or its API group may be down.
//
// A gateway hides whether a failed write has reached the server, but a write that was never sent needs no proof. The waiting
// writes take turns at sending a probe: a consistent GET of an absent object, through their own transport and credentials.
// Its 404 comes from storage, and releases them all. A probe that is refused, as with a 403, releases only its own write.
import { withAnySignal } from '../../lib/any-signal.ts'
import { delay } from '../../lib/clock.ts'
import { abortable, withDeadline } from '../../lib/deadline.ts'
import { withResourceVersion } from '../../protocol/request-path.ts'
import type { Availability } from '../../retry/availability.ts'
import { isTimeout } from '../../retry/classify.ts'
import type { CallTime } from '../../retry/call-time.ts'
import type { Answered } from '../exchange.ts'
import { type AttemptInput, type Received, receive } from './attempt.ts'
import { type AvailabilityObserver, isInterruption } from './availability-observer.ts'
import { trackOutgoing } from './nested-requests.ts'

const PROBE_NAME = 'freshread-probe'
/** A probe that is silent for this long may be lost, so another follows. */
const PROBE_INTERVAL_MS = 2000
/** The earlier one continues meanwhile, because the server may only be slow. */
const PROBE_TIMEOUT_MS = 20_000

interface Write<A extends Answered> extends AttemptInput<A> {
  readonly time: CallTime
}

/** The wait of one write. */
export class HeldWrite<A extends Answered> {
  /** The latest probe of this write, if it has failed. */
  failure: Received<A> | undefined
  readonly #write: Write<A>
  readonly #observer: AvailabilityObserver
  readonly #url: string
  readonly #probes = new Set<Promise<Received<A>>>()
  readonly #ended = new AbortController()

  /** Returns `undefined` if the call need not wait now, or cannot send a probe. */
  static of<A extends Answered>(write: Write<A>, observer: AvailabilityObserver): HeldWrite<A> | undefined {
    const mayWait = observer.isStored && write.time.initial.waitForServerMs > 0 && write.exchange.sendGet
    const url = mayWait && observer.scopeInDoubt && probeUrl(write)
    return url ? new HeldWrite(write, observer, url) : undefined
  }

  private constructor(write: Write<A>, observer: AvailabilityObserver, url: string) {
    this.#write = write
    this.#observer = observer
    this.#url = url
  }

  /**
   * Resolves when the write may be sent, or to a failure if its time has run out. That failure is always of its own probe,
   * so the caller gets it in its own HTTP client's form.
   */
  wait(onProbe: (result: Received<A>) => void): Promise<Received<A> | undefined> {
    return this.#wait(onProbe).finally(() => this.#ended.abort())
  }

  async #wait(onProbe: (result: Received<A>) => void): Promise<Received<A> | undefined> {
    const { signal } = this.#write
    for (let scope = this.#observer.scopeInDoubt; scope; scope = this.#observer.scopeInDoubt) {
      const { recovered } = scope
      try {
        const result = await withAnySignal([signal, recovered], (ended) => this.#probeInTurn(scope, ended))
        if (!result) return this.failure
        onProbe(result)
        const mayBeDown = isInterruption(result) || result.outcome.kind === 'throttled'
        if (!mayBeDown) return void scope.probes.recordSuccess()
        this.failure = result
        if (this.#leftMs <= (result.outcome.hintMs ?? 0)) return result
      } catch (error) {
        if (signal?.aborted || !recovered.aborted) throw error
      }
    }
    return undefined
  }

  /** Resolves to `undefined` if the time runs out first. A write that has had no turn by then sends its probe anyway. */
  async #probeInTurn(scope: Availability, signal: AbortSignal): Promise<Received<A> | undefined> {
    const { request, settings } = this.#write
    const retryAfterMs = this.failure?.outcome.hintMs
    if (retryAfterMs) await delay(settings.clock, retryAfterMs, signal)
    // Groups take turns, so that a broken API does not starve the others.
    const hasTurn = await scope.probes.waitForTurn(this.#leftMs, signal, request.group)
    if (!hasTurn && this.failure) return undefined
    const record = this.#observer.observeProbe(scope)
    const probe = this.#probe().then((result) => {
      this.#probes.delete(probe)
      record(result)
      return result
    })
    const first = Promise.race(this.#probes.add(probe))
    const limits = { signal, timeoutMs: PROBE_INTERVAL_MS }
    const result = await withDeadline(settings.clock, limits, (limited) => abortable(first, limited)).catch(() =>
      signal.throwIfAborted(),
    )
    return result && !isTimeout(result.error) ? result : noResponse()
  }

  #probe(): Promise<Received<A>> {
    const { session, exchange, request, settings } = this.#write
    const url = this.#url
    const get = { ...this.#write, request: { ...request, verb: 'get' as const, name: PROBE_NAME, subresource: '' } }
    const outgoing = {
      session,
      method: 'GET',
      url,
      headers: exchange.headers,
      customTransport: exchange.customTransport,
    }
    const send = (signal: AbortSignal | undefined): Promise<Received<A>> => {
      const reply = trackOutgoing(outgoing, () => exchange.sendGet!(url, signal!))
      return abortable(receive(get, { url, resourceVersion: undefined }, reply), signal)
    }
    const limits = { signal: this.#ended.signal, timeoutMs: PROBE_TIMEOUT_MS }
    const failed = (error: unknown): Received<A> => ({ status: 0, error, outcome: { kind: 'failed' } })
    return withDeadline(settings.clock, limits, send).catch(failed)
  }

  get #leftMs(): number {
    const { initial, elapsedMs } = this.#write.time
    return initial.waitForServerMs - elapsedMs
  }
}

/** This is a network error, unlike a timeout that the caller has set. */
function noResponse<A>(): Received<A> {
  const error = new Error('The API server did not respond while this write was waiting for it')
  return { status: 0, error: Object.assign(error, { code: 'ETIMEDOUT' }), outcome: { kind: 'unavailable' } }
}

/** The query stays, because a gateway may route by it. Returns `undefined` if the URL spells its collection unusually. */
function probeUrl({ url, request: { version, namespace, resource } }: Write<Answered>): string | undefined {
  const [path = '', query = ''] = url.split(/(?=\?)/, 2)
  const collection = `/${version}${namespace && `/namespaces/${namespace}`}/${resource}`
  const start = path.lastIndexOf(collection)
  return start < 0
    ? undefined
    : withResourceVersion(`${path.slice(0, start)}${collection}/${PROBE_NAME}${query}`, undefined)
}
