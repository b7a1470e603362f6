import { ownError } from '../../lib/caller-stack.ts'
import { jsonOf } from '../../lib/platform.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { type RequestInfo, isPassedOn, isRead } from '../../protocol/request-path.ts'
import { checkTerms } from '../../registries/terms.ts'
import {
  type AnswerView,
  type Failure,
  type Outcome,
  classify,
  forIdempotentWrite,
  responseIn,
} from '../../retry/classify.ts'
import type { Repeat } from '../../retry/repeats.ts'
import type { Answered, Exchange } from '../exchange.ts'
import type { Sent } from '../pin/cache-observer.ts'
import type { Plan, PlanInput } from '../pin/read-planner.ts'
import type { Baseline } from '../tracker/version-tracker.ts'
import { sendOutgoing } from './nested-requests.ts'

/** How an attempt was sent, which determines what its response proves. */
export interface SentAs extends Sent {
  readonly baseline: Baseline
}

/** What the transport returned: a response or an error. An error may carry a status too. */
export interface Received<A> extends Failure {
  readonly outcome: Outcome
  readonly reply?: A
  readonly error?: unknown
}

/** One finished HTTP request. */
export interface Attempt<A> extends Received<A>, SentAs {
  /** The transport may have sent this write more than once, or followed a redirect after it. */
  readonly repeat?: Repeat | undefined
  /** This is the probe of a write that was not sent. */
  readonly isProbe?: boolean
}

/** An addition to an exchange that only `KubeClient` makes. */
export interface WholeBody {
  /** The caller buffers even a list, so nothing is gained by streaming it. */
  readonly needsWholeBody?: boolean
}

/** Another addition of `KubeClient`, which can send a request of its own. */
export interface ReadinessCheck {
  readonly isStarting?: (() => Promise<boolean>) | undefined
}

/** Another addition of `KubeClient`, whose callers get errors instead of responses. */
export interface ResponseErrors<A> {
  /** Receives a response that has been read. */
  errorOf?(reply: A): unknown
}

/** An addition to an exchange that only our own adapters make. */
export interface HiddenTimeout {
  /** The transport may end an attempt after a time that the exchange's signal does not show. */
  readonly hasTimeout?: boolean | undefined
}

/** Another addition of our own adapters, without which `resilient` cannot hold a write back. */
export interface Probing<A> {
  /** Sends a GET with the transport and the headers of this request, except those about its body. */
  sendGet?(url: string, signal: AbortSignal): Promise<A>
}

/** An addition of the fetch adapter, whose Request may lose its dispatcher at another URL. */
export interface FixedUrl {
  /** A function, because the first check may need Node's inspector. */
  canChangeUrl?(): boolean
}

/** What our own adapters know about retries above the session. */
export interface OuterRetries {
  /** The application calls the client directly, so there are none. */
  readonly isOutermost?: boolean
  /** How often the session has retried this request in earlier calls. */
  readonly earlierRetries?: number | undefined
  /** Called if a failed write may have been applied and is not `idempotent`, so that nothing may repeat it. */
  onUnrepeatable?(): void
}

export interface AttemptInput<A extends Answered> extends PlanInput {
  readonly session: object
  readonly exchange: Exchange<A> & WholeBody & FixedUrl
  readonly signal: AbortSignal | undefined
}

/** Sends one attempt, unless it is a write of a former leader. */
export async function sendAttempt<A extends Answered>(
  { session, exchange, signal, request }: AttemptInput<A>,
  { url }: Plan,
  send: () => Promise<A> = () => exchange.send(url),
): Promise<A> {
  const { method, headers, body, customTransport } = exchange
  if (!isRead(request)) checkTerms(signal)
  return await sendOutgoing({ session, method, url, headers, body, customTransport }, send)
}

/** Reads and classifies the result of an attempt. Never rejects. */
export async function receive<A extends Answered>(
  { exchange, request, settings: { clock, idempotent } }: AttemptInput<A>,
  plan: Plan,
  pending: Promise<A>,
): Promise<Received<A>> {
  // A pinned watch already had a version, so the pin cannot be why it was rejected.
  const isPinned = plan.pin !== undefined && request.verb !== 'watch'
  const classified = ({ status, headers }: AnswerView, body: unknown): Received<A> => {
    const outcome = classify(status, headers, body, clock.now(), isPinned || plan.isNamed)
    return {
      status,
      headers,
      body,
      outcome: idempotent && !isRead(request) ? forIdempotentWrite(outcome, status) : outcome,
    }
  }
  try {
    const reply = await pending
    const { status, headers } = reply.response
    const isSuccess = status < 400
    if ((isSuccess && isStreamed(request)) || !hasFiniteBody(reply.response)) {
      // Reading it within the attempt lets a body that is cut be retried.
      if (isSuccess && exchange.needsWholeBody) await exchange.read(reply)
      return { status, headers, reply, outcome: { kind: isSuccess ? 'ok' : 'failed' } }
    }
    return { ...classified(reply.response, jsonOf(await exchange.read(reply))), reply }
  } catch (error) {
    const thrown = responseIn(error)
    if (thrown) return { ...classified(thrown, jsonOf(thrown.body)), error }
    const isNetworkFailure = !exchange.signal?.aborted && exchange.isBroken(error)
    // Any other error may come from the application's own transport.
    if (isNetworkFailure) ownError(error)
    return { status: 0, error, outcome: { kind: isNetworkFailure ? 'unavailable' : 'failed' } }
  }
}

function isStreamed(request: RequestInfo): boolean {
  return request.verb === 'list' || request.verb === 'watch' || isPassedOn(request)
}
