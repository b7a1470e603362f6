import { startTimer } from '../../lib/clock.ts'
import { timeoutError } from '../../lib/deadline.ts'
import { jsonOf } from '../../lib/platform.ts'
import { eitherSignal } from '../../lib/signal.ts'
import { checkTerms } from '../../lib/terms.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { type RequestInfo, isPassedOn, isRead } from '../../protocol/request-path.ts'
import { type Outcome, classify } from '../../retry/classify.ts'
import type { Answered, Exchange } from '../exchange.ts'
import { sendOutgoing } from './nested-requests.ts'
import type { Plan, PlanInput } from './read-planner.ts'
import type { Baseline } from '../tracker/version-tracker.ts'

const WAITING_FOR = 'a pinned read; a consistent read follows'

/** What the transport returned: a response or an error. */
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
export interface Attempt<A> extends Received<A> {
  readonly plan: Plan
  readonly baseline: Baseline
}

/** An addition to an exchange that only `KubeClient` makes. */
export interface WholeBody {
  /** The caller buffers even a list, so nothing is gained by streaming it. */
  readonly needsWholeBody?: boolean
}

interface AttemptInput<A extends Answered> extends PlanInput {
  readonly session: object
  readonly exchange: Exchange<A> & WholeBody
  readonly signal: AbortSignal | undefined
  readonly sharedSignal?: AbortSignal | undefined
}

/**
 * Sends one attempt and classifies its result. Never rejects.
 *
 * @param limitMs abandons the attempt if its response has not begun by then
 */
export async function sendAttempt<A extends Answered>(
  input: AttemptInput<A>,
  plan: Plan,
  limitMs: number = Infinity,
): Promise<Received<A>> {
  const { session, exchange, signal, request } = input
  const { clock } = input.settings
  const { method, customTransport } = exchange
  const outgoing = { session, method, url: plan.url, headers: exchange.headers, body: exchange.body, customTransport }
  try {
    if (!isRead(request)) checkTerms(signal)
    const reply = await sendOutgoing(outgoing, () => sendWithin(input, plan.url, limitMs))
    if (!reply) return { status: 0, outcome: { kind: 'behind' }, error: timeoutError(Math.round(limitMs), WAITING_FOR) }
    const { status, headers } = reply.response
    const isSuccess = status < 400
    if ((isSuccess && isStreamed(request)) || !hasFiniteBody(reply.response)) {
      // Reading it within the attempt lets a body that is cut be retried.
      if (isSuccess && exchange.needsWholeBody) await exchange.read(reply)
      return { status, reply, outcome: { kind: isSuccess ? 'ok' : 'failed' } }
    }
    const body = jsonOf(await exchange.read(reply))
    // A pinned watch already had a version, so the pin cannot be why it was rejected.
    const isPinned = plan.pin !== undefined && request.verb !== 'watch'
    return { status, reply, body, outcome: classify(status, headers, body, clock.now(), isPinned) }
  } catch (error) {
    const isNetworkFailure = !exchange.signal?.aborted && exchange.isBroken(error)
    return { status: 0, error, outcome: { kind: isNetworkFailure ? 'unavailable' : 'failed' } }
  }
}

/** Resolves to `undefined` if it abandons the attempt. */
function sendWithin<A extends Answered>(
  { exchange, signal, sharedSignal, settings: { clock } }: AttemptInput<A>,
  url: string,
  limitMs: number,
): Promise<A | undefined> {
  if (limitMs === Infinity) return sharedSignal ? exchange.send(url, { signal: sharedSignal }) : exchange.send(url)
  const controller = new AbortController()
  const sent = Promise.resolve(exchange.send(url, { signal: eitherSignal(sharedSignal ?? signal, controller.signal) }))
  return new Promise((resolve, reject) => {
    const abandon = (): void => {
      resolve(undefined)
      controller.abort()
      // A transport may ignore the signal. Reading its late response frees the connection.
      sent.then((late) => hasFiniteBody(late.response) && exchange.read(late)).catch(() => {})
    }
    sent.finally(startTimer(clock, abandon, limitMs)).then(resolve, reject)
  })
}

function isStreamed(request: RequestInfo): boolean {
  return request.verb === 'list' || request.verb === 'watch' || isPassedOn(request)
}
