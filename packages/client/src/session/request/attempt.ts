import { jsonOf } from '../../lib/platform.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { type RequestInfo, isPassedOn, isRead } from '../../protocol/request-path.ts'
import { checkTerms } from '../../registries/terms.ts'
import { type Outcome, classify, responseIn } from '../../retry/classify.ts'
import type { Answered, Exchange } from '../exchange.ts'
import type { SentAs } from './hedged-send.ts'
import { sendOutgoing } from './nested-requests.ts'
import type { Plan, PlanInput } from './read-planner.ts'

const ABANDONED = 'The pinned read ran out of time; a consistent read follows'

/** What the transport returned: a response or an error. An error may carry a status too. */
interface Received<A> {
  /** The HTTP status; 0 if there was no response. */
  readonly status: number
  readonly outcome: Outcome
  readonly reply?: A
  /** The parsed body, unless it is streamed to the caller or is not JSON. */
  readonly body?: unknown
  readonly error?: unknown
}

/** One finished HTTP request. */
export interface Attempt<A> extends Received<A>, SentAs {}

/** An addition to an exchange that only `KubeClient` makes. */
export interface WholeBody {
  /** The caller buffers even a list, so nothing is gained by streaming it. */
  readonly needsWholeBody?: boolean
}

/** An addition to an exchange that only our own adapters make. */
export interface HiddenTimeout {
  /** The transport may end an attempt after a time that the exchange's signal does not show. */
  readonly hasTimeout?: boolean | undefined
}

interface AttemptInput<A extends Answered> extends PlanInput {
  readonly session: object
  readonly exchange: Exchange<A> & WholeBody
  readonly signal: AbortSignal | undefined
}

/**
 * Sends one attempt and classifies its result. Never rejects.
 *
 * @param send resolves to `undefined` if it abandons the attempt
 */
export async function sendAttempt<A extends Answered>(
  { session, exchange, signal, request, settings: { clock } }: AttemptInput<A>,
  plan: Plan,
  send: () => Promise<A | undefined> = () => exchange.send(plan.url),
): Promise<Received<A>> {
  const { method, customTransport } = exchange
  const outgoing = { session, method, url: plan.url, headers: exchange.headers, body: exchange.body, customTransport }
  // A pinned watch already had a version, so the pin cannot be why it was rejected.
  const isPinned = plan.pin !== undefined && request.verb !== 'watch'
  try {
    if (!isRead(request)) checkTerms(signal)
    const reply = await sendOutgoing(outgoing, send)
    if (!reply) return { status: 0, outcome: { kind: 'behind' }, error: new DOMException(ABANDONED, 'TimeoutError') }
    const { status, headers } = reply.response
    const isSuccess = status < 400
    if ((isSuccess && isStreamed(request)) || !hasFiniteBody(reply.response)) {
      // Reading it within the attempt lets a body that is cut be retried.
      if (isSuccess && exchange.needsWholeBody) await exchange.read(reply)
      return { status, reply, outcome: { kind: isSuccess ? 'ok' : 'failed' } }
    }
    const body = jsonOf(await exchange.read(reply))
    return { status, reply, body, outcome: classify(status, headers, body, clock.now(), isPinned) }
  } catch (error) {
    const thrown = responseIn(error)
    if (thrown) {
      const body = jsonOf(thrown.body)
      return {
        status: thrown.status,
        error,
        body,
        outcome: classify(thrown.status, thrown.headers, body, clock.now(), isPinned),
      }
    }
    const isNetworkFailure = !exchange.signal?.aborted && exchange.isBroken(error)
    return { status: 0, error, outcome: { kind: isNetworkFailure ? 'unavailable' : 'failed' } }
  }
}

function isStreamed(request: RequestInfo): boolean {
  return request.verb === 'list' || request.verb === 'watch' || isPassedOn(request)
}
