import { sharedState } from '../lib/shared-state.ts'
import { lastFailureOf } from '../lib/timeout-error.ts'
import { fieldsOf } from '../lib/thrown.ts'
import type { HeaderLookup } from '../protocol/headers.ts'
import type { AnswerView } from '../retry/classify.ts'
import type { Listener } from './observe-stream.ts'
import type { RequestOptions } from './options.ts'

/** An adapter's own representation of a response. The session needs only its status and headers. */
export interface Answered {
  readonly response: AnswerView
}

/** A request that an adapter hands to a session. `A` is the adapter's response type. */
export interface ExchangeRequest<A> {
  readonly method: string
  readonly url: string
  /** The request's headers, which may select the cluster. */
  readonly headers?: HeaderLookup | undefined
  readonly contentType?: string | null | undefined
  /** The body, if available. The session reads only its name, resource version and `dryRun`. */
  readonly body?: unknown
  /** The body, if any, can be sent again. */
  readonly replayable: boolean
  readonly signal?: AbortSignal | null | undefined
  readonly options?: RequestOptions | undefined
  /**
   * Everything besides method and URL that can affect the response, such as headers and credentials. Concurrent reads
   * with equal identities may share one request. A read without an identity is never shared.
   */
  readonly identity?: unknown
  /** `identity` and `options` will not change, so they need not be read unless another read of the URL overlaps this one. */
  readonly hasFixedIdentity?: boolean | undefined
  /** The transport may add credentials that `identity` does not show, so reads are shared only with `share: true`. */
  readonly customTransport?: boolean | undefined
  /** Sends the first attempt synchronously, unless it may be shared, because the caller may close the transport next. */
  readonly sendImmediately?: boolean | undefined
  /** Sends one attempt to `url`. Resolves for every HTTP status, and rejects only when there is no response. */
  send(url: string): Promise<A>
}

/** How a session inspects an adapter's responses and errors. */
export interface ResponseAccess<A> {
  /**
   * Buffers the body, which frees its connection, and returns it as a string, bytes or parsed JSON. The caller must
   * still be able to read it. Rejects if the connection breaks.
   */
  read(response: A): Promise<unknown>
  /** Returns the response with a body that passes through `listener` as the caller reads it, where that is possible. */
  heard(response: A, listener: Listener): A
  /** Whether a rejection is a network failure rather than an invalid request. */
  isBroken(error: unknown): boolean
  /** Gives each caller of a shared read its own copy, for clients that mutate responses. Called after `read`. */
  copy?(response: A): A
}

/** The contract between an adapter and a session, for one request. */
export interface Exchange<A extends Answered> extends ExchangeRequest<A>, ResponseAccess<A> {}

/** The additions of our own adapters and of `KubeClient`. Installed copies of this package share these names. */
export interface OwnExchange<A extends Answered> extends Exchange<A> {
  /** The caller buffers even a list, so nothing is gained by streaming it. */
  readonly needsWholeBody?: boolean
  /** The transport may end an attempt after a time that the exchange's signal does not show. */
  readonly hasTimeout?: boolean | undefined
  /** The application calls the client directly, so no library above the session retries. */
  readonly isOutermost?: boolean
  /** How often the session has retried this request in earlier calls of such a library. */
  readonly earlierRetries?: number | undefined
  /** Asks the server whether it is still starting. */
  readonly isStarting?: (() => Promise<boolean>) | undefined
  /** False if a Request would lose its dispatcher at another URL. The first check may need Node's inspector. */
  canChangeUrl?(): boolean
  /** Returns the caller's error for a response that has been read. */
  errorOf?(reply: A): unknown
  /** Sends a GET with this request's transport and headers, except those about its body. A held write needs it to probe. */
  sendGet?(url: string, signal: AbortSignal): Promise<A>
  /** Called if a failed write may have been applied and is not `idempotent`, so that nothing may repeat it. */
  onUnrepeatable?(): void
}

/** A `send` whose second argument replaces the caller's signal for one attempt. */
export type SignalSend<A> = ((url: string, signal?: AbortSignal) => Promise<A>) & { acceptsSignal?: true }

/** Marks the `send` of our own adapters. That of an application's adapter may have another use for a second argument. */
export function acceptingSignal<A>(send: SignalSend<A>): (url: string) => Promise<A> {
  send.acceptsSignal = true
  return send
}

/** The part of a session that adapters use. */
export interface Requester {
  request<A extends Answered>(exchange: Exchange<A>): Promise<A>
  /** Warns once about a timeout that is too short for the server's three-second wait. */
  checkTimeout(timeoutMs: number | undefined): void
}

/** One failed attempt, as {@link triesOf} returns it. */
export interface Try {
  /** The `resourceVersion` parameter; empty if there was none. */
  readonly resourceVersion: string
  /** The HTTP status; 0 if there was no response. */
  readonly status: number
  /** The classification: `behind`, `throttled`, `unavailable`, … */
  readonly outcome: string
  /** The delay scheduled after it, in milliseconds. */
  readonly waitedMs: number
}

const histories = sharedState('tries', () => new WeakMap<object, readonly Try[] | undefined>())

/** Clients rewrap responses and errors, so a history is attached to every part that may reach the caller. */
export function partsOf(result: unknown): object[] {
  const { response, error, headers } = fieldsOf(result)
  return [result, error, response, headers].filter((part) => typeof part === 'object' && part !== null)
}

/** Attaches a history of attempts to a response or an error. */
export function rememberTries(result: unknown, tries: readonly Try[] | undefined): void {
  if (tries) for (const part of partsOf(result)) histories.set(part, tries)
}

/** The history of a call that is aborted now, unless this is its first attempt. */
export function triesAtAbort(tries: readonly Try[], isInFlight: boolean, resourceVersion = ''): Try[] | undefined {
  if (tries.length === 0) return undefined
  return isInFlight ? [...tries, { resourceVersion, status: 0, outcome: 'failed', waitedMs: 0 }] : [...tries]
}

/** Adds a call's history to the reason of its abort. If one of several calls has none, the others' would mislead. */
export function rememberAbort(reason: unknown, tries: readonly Try[] | undefined): void {
  if (typeof reason !== 'object' || reason === null) return
  const earlier = histories.has(reason) ? histories.get(reason) : []
  histories.set(reason, tries && earlier?.concat(tries))
}

/**
 * The attempts behind a failure. Accepts a fetch Response, an AxiosError or AxiosResponse, client-node's ApiException
 * and this package's errors. Returns `undefined` for a success, and for a permanent error on the first attempt.
 *
 * It also accepts the error of a timeout or abort that follows a failed attempt. If another attempt was in flight, the last
 * entry has the status 0. Calls that one signal aborts together share their error, which has the attempts of all,
 * or none if one call was in its first attempt.
 *
 * @example
 * ```ts
 * const response = await session.fetch('https://cluster/api/v1/pods')
 * if (!response.ok) console.table(triesOf(response))
 * ```
 */
export function triesOf(answer: unknown): readonly Try[] | undefined {
  // axios replaces the error of an aborted request, and keeps only its config.
  return [...partsOf(answer), fieldsOf(answer).config as object, ...partsOf(lastFailureOf(answer))]
    .map((part) => histories.get(part))
    .find(Boolean)
}
