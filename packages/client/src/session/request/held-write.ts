// With `resilient`, a write waits before it is sent while its cluster or its API group may be down.
//
// A gateway hides whether a failed write has reached the server, but a write that was never sent needs no proof. The waiting
// writes take turns at sending a probe: a consistent GET of an absent object, through their own transport and credentials.
// Its 404 comes from storage, and releases them all. A probe that is refused, as with a 403, releases only its own write.
import { withAnySignal } from '../../lib/any-signal.ts'
import { delay, monotonicNow } from '../../lib/clock.ts'
import { abortable, withDeadline } from '../../lib/deadline.ts'
import { headerValue } from '../../protocol/headers.ts'
import { withResourceVersion } from '../../protocol/request-path.ts'
import type { Availability } from '../../retry/availability.ts'
import { type Schedule, doubled } from '../../retry/backoff.ts'
import type { CallBudget } from '../../retry/call-budget.ts'
import type { Answered } from '../exchange.ts'
import { type AttemptInput, type Probing, type Received, receive } from './attempt.ts'
import { type AvailabilityObserver, isInterruption } from './availability-observer.ts'
import { sendOutgoing } from './nested-requests.ts'

const PROBE_NAME = 'freshread-probe'
/** A probe that has timed out gets longer next time, so that a slow server can still respond. */
const PROBE_TIMEOUTS: Schedule = { initialMs: 2000, maxMs: 16_000 }

interface Write<A extends Answered> extends AttemptInput<A> {
  readonly exchange: AttemptInput<A>['exchange'] & Probing<A>
  readonly startedAt: number
  readonly budget: CallBudget
}

/** The wait of one write. */
export class HeldWrite<A extends Answered> {
  /** The latest probe of this write, if it has failed. */
  failure: Received<A> | undefined
  readonly #write: Write<A>
  readonly #observer: AvailabilityObserver
  readonly #url: string
  #timeouts = 0

  /** Returns `undefined` if the call need not wait now, or cannot send a probe. */
  static of<A extends Answered>(write: Write<A>, observer: AvailabilityObserver): HeldWrite<A> | undefined {
    const mayWait = observer.isStored && write.budget.waitForServerMs > 0 && write.exchange.sendGet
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
  async wait(onProbe: (result: Received<A>) => void): Promise<Received<A> | undefined> {
    const { signal } = this.#write
    for (let scope = this.#observer.scopeInDoubt; scope; scope = this.#observer.scopeInDoubt) {
      const { recovered } = scope
      try {
        const result = await withAnySignal([signal, recovered], (ended) => this.#probeInTurn(scope, ended))
        if (!result) return this.failure
        onProbe(result)
        if (!isInterruption(result)) return void scope.probes.recordSuccess()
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
    const { request, exchange, settings } = this.#write
    const retryAfterMs = this.failure?.outcome.hintMs
    if (retryAfterMs) await delay(settings.clock, retryAfterMs, signal)
    // Users and groups take turns, so that neither one's denials nor a broken API starve the others.
    const user = ['authorization', 'impersonate-user'].map(
      (name) => exchange.headers && headerValue(exchange.headers, name),
    )
    const hasTurn = await scope.probes.waitForTurn(this.#leftMs, signal, [request.group, ...user].join())
    if (!hasTurn && this.failure) return undefined
    const record = this.#observer.observeProbe(scope)
    const result = await this.#probe(signal)
    record(result)
    return result
  }

  async #probe(ended: AbortSignal): Promise<Received<A>> {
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
      const reply = sendOutgoing(outgoing, () => exchange.sendGet!(url, signal!))
      return abortable(receive(get, { url, resourceVersion: undefined }, reply), signal)
    }
    const limits = { signal: ended, timeoutMs: doubled(PROBE_TIMEOUTS, this.#timeouts) }
    try {
      return await withDeadline(settings.clock, limits, send, () => 'the API server, so the write was not sent')
    } catch (error) {
      ended.throwIfAborted()
      this.#timeouts++
      return { status: 0, error, outcome: { kind: 'unavailable' } }
    }
  }

  get #leftMs(): number {
    const { startedAt, budget, settings } = this.#write
    return startedAt + budget.waitForServerMs - monotonicNow(settings.clock)
  }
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
