/** What an adapter shows of an HTTP answer. */
export interface AnswerView {
  readonly status: number
  /** Has a header's value by its lower-case name. */
  readonly headers: { get(name: string): unknown }
}

/** The part of a Kubernetes Status that tells why. */
export interface StatusLike {
  readonly kind?: string
  readonly message?: string
  readonly reason?: string
  readonly code?: number
  readonly metadata?: { readonly continue?: string }
  readonly details?: { readonly retryAfterSeconds?: number }
}

/** What an answer, or the lack of one, means for the next step. */
export interface Outcome {
  readonly kind:
    | 'ok'
    /** The cache has not seen the resource version that was asked for, yet. */
    | 'behind'
    /** Nor has the storage: waiting does not help. */
    | 'storage-behind'
    /** A 429 that asks to slow down. */
    | 'throttled'
    /** No answer, or one of a proxy that got none: 502, 503, a 504 that is not from Kubernetes. */
    | 'unavailable'
    /** 400, 422, 500 or 501 to a request with a resource version that we added: that may be what is wrong. */
    | 'rejected'
    /** 410. With `continueToken` a list may go on, inconsistently. */
    | 'gone'
    | 'failed'
  /** Milliseconds from now that the server asks to wait. */
  readonly hintMs?: number | undefined
  readonly continueToken?: string | undefined
}

/** A cache that lags or is only starting; the last is of older servers, reading straight from etcd. */
const BEHIND = /VersionTooLarge|too large resource version|\(re\)initializing|future revision/i
/** What to wait when a server asks for it in a way that cannot be read. */
const DEFAULT_HINT_MS = 1000

/**
 * Says what an HTTP answer means.
 *
 * @param now milliseconds since the epoch, for hints that are dates
 * @param pinned the request carried a resource version that we added
 */
export function classify(
  status: number,
  headers: AnswerView['headers'],
  body: unknown,
  now: number,
  pinned?: boolean,
): Outcome {
  if (status < 400) return { kind: 'ok' }
  const told = asStatus(body)
  const hintMs = retryAfterMs(headers, told, now)
  // Servers of different age say it in a cause, in the cause's message, or only in the Status' own.
  const words = JSON.stringify(told)
  // A body that could not be read: what asks us to wait for our own pin is the API server.
  const isBehind = BEHIND.test(words) || (status === 504 && !told && pinned && hintMs)
  if (status === 410) return { kind: 'gone', continueToken: told?.metadata?.continue }
  if (status === 429 && !/disruption ?budget/i.test(words)) {
    // Where the cache is the reason, not the load, there is another way to read.
    return { kind: pinned && isBehind && hintMs ? 'behind' : 'throttled', hintMs }
  }
  if (status >= 500 && isBehind) return { kind: hintMs ? 'behind' : 'storage-behind', hintMs }
  if (status === 502 || status === 503 || (status === 504 && !told)) return { kind: 'unavailable', hintMs }
  return { kind: pinned && [400, 422, 500, 501].includes(status) ? 'rejected' : 'failed' }
}

/** The body, if it is a Kubernetes Status. */
export function asStatus(body: unknown): StatusLike | undefined {
  const status = Object(body) as StatusLike
  return status.kind === 'Status' ? status : undefined
}

/**
 * How long the server asks to wait, by its `Retry-After` or by the Status' `retryAfterSeconds`, which is all a browser
 * sees across origins: never less than either. The header has seconds (two joined headers: the larger), or a date, which
 * is measured against the answer's own, since clocks differ.
 */
function retryAfterMs(headers: AnswerView['headers'], status: StatusLike | undefined, now: number): number | undefined {
  const value = headers.get('retry-after') as string | null
  const told = Number(status?.details?.retryAfterSeconds) * 1000 || undefined
  if (!value) return told
  const seconds = Math.max(...value.split(',').map(Number))
  const date = Date.parse(value) - (Date.parse(headers.get('date') as string) || now)
  return Math.max(
    told ?? 0,
    [seconds * 1000, date, told, DEFAULT_HINT_MS].find((ms) => ms! >= 0)!,
  )
}
