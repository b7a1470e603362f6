// The interruptions that each operation is run through, and the client settings for those runs.
import throttled from '../../conformance/recorded-throttling.json' with { type: 'json' }

export type Fault = 'refused' | 429 | 403 | 502 | 503

export interface Interruption {
  readonly name: string
  /**
   * How long each kind of failure lasts, in milliseconds from the interruption's start. An operation must retry for
   * that long to succeed. The keys are the columns of the table in docs/reference/session.md.
   */
  readonly needs: { readonly outage?: number; readonly throttling?: number; readonly startUp?: number }
  /** @param count the number of requests that have failed so far */
  faultAt(elapsedMs: number, count: number, path: string): Fault | undefined
  readonly retryAfterSeconds?: number
  /** The headers of a 403. */
  readonly denialHeaders?: Readonly<Record<string, string>>
  /** A gateway responds, so a failed write may have been applied. */
  readonly hasGateway?: boolean
}

export function outage(seconds: number, fault: 'refused' | 502 = 'refused'): Interruption {
  return {
    name: `${seconds} s of ${fault === 502 ? '502s' : 'refused connections'}`,
    needs: { outage: seconds * 1000 },
    faultAt: (ms) => (ms < seconds * 1000 ? fault : undefined),
  }
}

function throttling(seconds: number, retryAfterSeconds: number): Interruption {
  return {
    name: `${seconds} s of 429s`,
    needs: { throttling: seconds * 1000 },
    faultAt: (ms) => (ms < seconds * 1000 ? 429 : undefined),
    retryAfterSeconds,
  }
}

/** A short outage, followed by a starting server's 403s. The outage ends within a read's default retries. */
function restart(fault: 'refused' | 502): Interruption {
  return {
    name: `a restart (${fault}, then 403s)`,
    needs: { outage: 1000, startUp: 4000 },
    faultAt: (ms) => (ms < 1000 ? fault : ms < 4000 ? 403 : undefined),
    hasGateway: fault === 502,
  }
}

export const INTERRUPTIONS: readonly Interruption[] = [
  outage(1),
  outage(20),
  throttling(20, 5),
  restart('refused'),
  restart(502),
  {
    name: "a starting replica's 403s, without an outage",
    needs: { startUp: 3000 },
    faultAt: (ms) => (ms < 3000 ? 403 : undefined),
    denialHeaders: { 'x-kubernetes-pf-flowschema-uid': '' },
  },
  {
    name: 'three 429s and a 503',
    needs: { throttling: 3000, outage: 1 },
    faultAt: (_, count) => ([429, 429, 429, 503] as const)[count],
    retryAfterSeconds: 1,
    hasGateway: true,
  },
]

export const LONG_THROTTLING: Interruption = throttling(90, 12)
/** An outage that is longer than every `timeoutMs` in these tests. */
export const LONG_OUTAGE: Interruption = outage(150)

/** A healthy server that denies the user everything except the public endpoints. */
export const DENIAL: Interruption = {
  name: 'a real 403',
  needs: {},
  faultAt: (_ms, _count, path) => (/^\/(readyz|version)/.test(path) ? undefined : 403),
}

export interface Settings {
  readonly waitForServerMs?: number
  /** The client's default timeout for its calls. */
  readonly timeoutMs?: number
  readonly share?: boolean
  readonly fallback?: 'unpin' | 'error'
}

/** The settings to test. A run that waits for the server is compared with its twin that has `waitForServerMs: 0`. */
export const SETTINGS: readonly Settings[] = [
  {},
  { waitForServerMs: 0 },
  { waitForServerMs: 60 },
  { timeoutMs: 10_000 },
  { timeoutMs: 10_000, waitForServerMs: 0 },
  { fallback: 'unpin' },
  { fallback: 'error' },
]

/** Fills in the defaults that the manual documents. */
export function resolved(given: Settings): Settings & { readonly waitForServerMs: number; readonly timeoutMs: number } {
  return { waitForServerMs: 60_000, timeoutMs: 120_000, ...given }
}

export function refusedConnection(): Error {
  const fields = { code: 'ECONNREFUSED', syscall: 'connect' }
  return Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:6443'), fields)
}

export function resetConnection(): Error {
  return Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' })
}

function statusResponse(code: number, reason: string, message: string, headers = {}, details?: object): Response {
  const status = { kind: 'Status', apiVersion: 'v1', status: 'Failure', code, reason, message, details }
  return Response.json(status, { status: code, headers })
}

export function responseOf(
  fault: Exclude<Fault, 'refused'>,
  path: string,
  { retryAfterSeconds = 1, denialHeaders }: Partial<Interruption> = {},
): Response {
  if (fault === 429) {
    const headers = { ...throttled.headers, 'retry-after': String(retryAfterSeconds) }
    return new Response(throttled.body, { status: throttled.status, headers })
  }
  if (fault === 403) {
    const target = /^\/(api\/v1|apis\/[^/]+\/[^/]+)\/(namespaces\/[^/]+\/)?(?<resource>[^/]+)/.exec(path)?.groups
    const subject = target ? `resource "${target['resource']}" in API group ""` : `path "${path}"`
    return statusResponse(fault, 'Forbidden', `forbidden: User "checker" cannot get ${subject}`, denialHeaders)
  }
  const title = fault === 502 ? '502 Bad Gateway' : '503 Service Unavailable'
  return new Response(`<html><body><h1>${title}</h1></body></html>`, {
    status: fault,
    headers: { 'content-type': 'text/html' },
  })
}

/** Matches a message that mentions the failure. */
export const MENTIONS: Record<Fault, RegExp> = {
  refused: /ECONNREFUSED/,
  403: /\b403\b|cannot get/,
  429: /\b429\b|Too many requests/,
  502: /\b502\b/,
  503: /\b503\b/,
}
