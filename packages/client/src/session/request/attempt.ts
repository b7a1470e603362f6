import { ownError } from '../../lib/caller-stack.ts'
import { jsonOf } from '../../lib/platform.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { type RequestInfo, isUnstoredSubresource } from '../../protocol/request-path.ts'
import { type AnswerView, type AttemptResult, classify, forIdempotentWrite, responseIn } from '../../retry/classify.ts'
import { withImpliedHeaders } from '../../retry/implied-headers.ts'
import type { Repeat } from '../../retry/repeats.ts'
import type { Answered, OwnExchange } from '../exchange.ts'
import type { Sent } from '../pin/cache-observer.ts'
import type { Plan, PlanInput } from '../pin/read-planner.ts'
import type { Baseline } from '../tracker/version-tracker.ts'
import { type Outgoing, trackOutgoing } from './nested-requests.ts'

/**
 * An attempt that has been sent. Its response is compared with `baseline`, the version tracker's state at send time.
 */
export interface SentAs extends Sent {
  readonly baseline: Baseline
}

/** What the transport returned: a response or an error. An error may carry a status too. */
export interface Received<A> extends AttemptResult {
  readonly reply?: A
}

/** One finished HTTP request. */
export interface Attempt<A> extends Received<A>, SentAs {
  /** The transport may have sent this write more than once, or followed a redirect after it. */
  readonly repeat?: Repeat | undefined
}

export interface AttemptInput<A extends Answered> extends Omit<PlanInput, 'calledAt'> {
  readonly session: object
  readonly exchange: OwnExchange<A>
  readonly signal: AbortSignal | undefined
}

/** Returns a placeholder for an attempt that has no result yet. */
export function unanswered<A>(sentAs: SentAs): Attempt<A> {
  return { ...sentAs, status: 0, outcome: { kind: 'failed' } }
}

export function outgoingOf({ session, exchange }: AttemptInput<Answered>, { url }: Plan): Outgoing {
  const { method, headers, body, customTransport } = exchange
  return { session, method, url, headers, body, customTransport }
}

/** Sends an auxiliary GET through a read's transport, without retries or events. */
export function sendCheck<A extends Answered>(read: AttemptInput<A>, plan: Plan): Promise<Received<A>> {
  const reply = trackOutgoing(outgoingOf(read, plan), () => read.exchange.send(plan.url))
  return receive(read, plan, reply)
}

/** Reads and classifies the result of an attempt. Never rejects. */
export async function receive<A extends Answered>(
  { exchange, request, settings: { clock } }: AttemptInput<A>,
  plan: Plan,
  pending: Promise<A>,
  isIdempotentWrite = false,
): Promise<Received<A>> {
  // Never blame a watch's error on its pin, because the caller's original URL had a resourceVersion too.
  const isPinned = plan.pin !== undefined && request.verb !== 'watch'
  const classified = (response: AnswerView, content: unknown): Received<A> => {
    const { status } = response
    const headers = withImpliedHeaders(request, response, content)
    const body = jsonOf(content)
    const outcome = classify(status, headers, body, clock.now(), isPinned || plan.isNamed)
    return { status, headers, body, outcome: isIdempotentWrite ? forIdempotentWrite(outcome, status) : outcome }
  }
  try {
    const reply = await pending
    const { status, headers } = reply.response
    const isSuccess = status < 400
    if ((isSuccess && isStreamed(request)) || !hasFiniteBody(reply.response)) {
      // Read the body as part of the attempt, so that a truncated body is retried.
      if (isSuccess && exchange.needsWholeBody) await exchange.read(reply)
      return { status, headers, reply, outcome: { kind: isSuccess ? 'ok' : 'failed' } }
    }
    return { ...classified(reply.response, await exchange.read(reply)), reply }
  } catch (error) {
    const thrown = responseIn(error)
    if (thrown) return { ...classified(thrown, thrown.body), error }
    const isNetworkFailure = !exchange.signal?.aborted && exchange.isBroken(error)
    // Mark a network error as ours, so that the caller's stack trace can be added to it. Other errors may belong to the
    // application, and must not be modified.
    if (isNetworkFailure) ownError(error)
    return { status: 0, error, outcome: { kind: isNetworkFailure ? 'unavailable' : 'failed' } }
  }
}

function isStreamed(request: RequestInfo): boolean {
  return request.verb === 'list' || request.verb === 'watch' || isUnstoredSubresource(request)
}
