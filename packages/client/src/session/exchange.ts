import type { AnswerView } from '../retry/classify.ts'
import type { Listener } from './observe-stream.ts'
import type { RequestOptions } from './options.ts'

/** An answer: whatever the adapter's client has, with its status and headers. */
export interface Answered {
  readonly response: AnswerView
}

/**
 * One request as an adapter hands it to a session. `A` is whatever the adapter's client calls an answer;
 * an answer with an error status is an answer, only a missing one rejects.
 */
export interface Exchange<A extends Answered> {
  readonly method: string
  readonly url: string
  readonly contentType?: string | null | undefined
  /** The body, where it is known; only looked at for names and `dryRun`. */
  readonly body?: unknown
  /** The body, if any, can be sent again. */
  readonly replayable: boolean
  readonly signal?: AbortSignal | null | undefined
  readonly options?: RequestOptions | undefined
  /**
   * What besides method and URL makes this request what it is: headers, credentials. Reads that are on their way together
   * and do not differ in it may be one request; without it, or with `false`, it is never shared.
   */
  readonly identity?: unknown
  /** The request's headers, by lower-case name. They may select the cluster. */
  readonly headers?: { get(name: string): unknown } | undefined
  /** The transport may add credentials that `identity` does not show, so reads are shared only with `share: true`. */
  readonly customTransport?: boolean | undefined
  /** Gives each caller of a shared read its own copy, for clients that mutate responses. Called after `read`. */
  copy?(answer: A): A
  /** Sends one try to `url`. */
  send(url: string): Promise<A>
  /**
   * The body: text, bytes, or what was parsed already. It is read to its end, which lets go of its connection, and the
   * caller can read it still. Rejects when the connection breaks.
   */
  read(answer: A): Promise<unknown>
  /** The answer with a body that `listener` hears as it is read. One that cannot be heard stays as it is. */
  heard(answer: A, listener: Listener): A
  /** Whether a rejection of `send` is the network's doing, rather than a mistake in the request. */
  isBroken(error: unknown): boolean
}

/** What adapters send through: a session. */
export interface Requester {
  request<A extends Answered>(exchange: Exchange<A>): Promise<A>
  /** Warns, once, of a timeout that ends a request before the server's own "not yet", which comes after 3 seconds. */
  checkTimeout(timeoutMs: number | undefined): void
}

/** One try of a request, as {@link triesOf} tells it. */
export interface Try {
  /** The resource version it was sent with; `''` for none. */
  readonly resourceVersion: string
  /** The HTTP status; 0 when there was no answer. */
  readonly status: number
  /** What it meant: `behind`, `throttled`, `unavailable`, … */
  readonly outcome: string
  /** Milliseconds waited after it. */
  readonly waitedMs: number
}

const histories = new WeakMap<object, readonly Try[] | undefined>()

/** Where clients keep what we are given: an answer's own parts, or the answer in an error. A new object for none. */
function holdersOf(answer: unknown): object[] {
  const { response, error, headers } = Object(answer) as { response?: unknown; error?: unknown; headers?: unknown }
  return [answer, error, response, headers].map(Object) as object[]
}

/** Attaches the history of tries to an answer or an error. */
export function rememberTries(answer: unknown, tries: readonly Try[] | undefined): void {
  for (const holder of holdersOf(answer)) histories.set(holder, tries)
}

/**
 * The tries that led to an answer or an error that a session surfaced; works on a fetch Response, an
 * AxiosError or AxiosResponse, client-node's ApiException and this package's errors. `undefined` when the
 * first try was the last.
 */
export function triesOf(answer: unknown): readonly Try[] | undefined {
  return histories.get(holdersOf(answer).find((holder) => histories.get(holder))!)
}
