// The HTTP exchange that admission and conversion webhooks share.

import { parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import { type KubeObject, systemClock } from '../../index.ts'
import { abortable, ownSignal, withDeadline } from '../../lib/deadline.ts'
import { failureResponse } from '../../lib/failure-response.ts'
import { limitedBody } from '../../lib/limited-body.ts'
import { messageOf } from '../../lib/platform.ts'
import { requestBody } from '../../lib/request-body.ts'
import { describeValue, isRecord } from '../../lib/validate.ts'
import { CONSOLE, type WarningSession } from '../../lib/warnings.ts'
import { HOST_SESSION } from '../../registries/host-session.ts'
import type { Webhook, WebhookHost } from './webhook.ts'

export interface ReviewContext {
  readonly signal: AbortSignal
  readonly onError: (error: unknown) => void
  /** Logs the warnings of conversions. */
  readonly session: WarningSession
}

/** The options that a server passes to a webhook's `fetch`, plus the session that `runOperator` adds. */
type Host = WebhookHost & { readonly [HOST_SESSION]?: WarningSession }

interface ReviewHandler<ReviewRequest> {
  readonly apiVersion: string
  readonly kind: string
  readonly maxMebibytes: number
  /** Applies if the URL has no `?timeout=`. */
  readonly timeoutSeconds: number
  /** Describes what is wrong with the review's `request`, if anything. */
  readonly problemOf: (request: Partial<ReviewRequest>) => string | undefined
  /** Returns the review's `response`, without its UID. It must reject as soon as the signal aborts. */
  readonly respond: (request: ReviewRequest, context: ReviewContext) => Promise<object>
  /** Builds the review's `response` after `respond` has thrown or timed out. */
  readonly fail: (error: unknown, isTimeout: boolean) => object
}

/** Thrown for an HTTP request that is not a valid review. */
class Refusal extends Error {
  readonly code: number

  constructor(code: number, message: string) {
    super(message)
    this.code = code
  }
}

export function reviewHandler<ReviewRequest extends { readonly uid: string }>(
  handler: ReviewHandler<ReviewRequest>,
): Webhook['fetch'] {
  const { apiVersion, kind } = handler
  return async (request, host: Host = {}) => {
    const { onError = console.error, clock = systemClock, [HOST_SESSION]: session = CONSOLE } = host
    let review: ReviewRequest | undefined
    let deadline: AbortSignal | undefined
    const reply = (response: object): Response =>
      new Response(stringifyJSON({ apiVersion, kind, response: { uid: review!.uid, ...response } }), {
        headers: { 'content-type': 'application/json' },
      })
    try {
      // Set `isStream` so that the signal can still abort after the response is sent. The webhook may have started
      // background work that uses the signal.
      const limits = { signal: request.signal, timeoutMs: timeoutOf(request, handler.timeoutSeconds), isStream: true }
      return await withDeadline(clock, limits, async (signal) => {
        deadline = ownSignal(signal!)
        review = await readReview(request, handler, deadline)
        return reply(await handler.respond(review, { signal: deadline, onError, session }))
      })
    } catch (error) {
      if (!review) {
        const code = error instanceof Refusal ? error.code : 400
        return failureResponse(
          { code, message: `Invalid ${kind}: ${messageOf(error)}` },
          code === 405 ? { allow: 'POST' } : {},
        )
      }
      // A caller that has disconnected is not a fault of the webhook.
      if (!request.signal.aborted) onError(error)
      return reply(handler.fail(error, deadline!.aborted))
    }
  }
}

/** Returns a timeout slightly shorter than the API server's, so that the response still arrives in time. */
function timeoutOf(request: Request, defaultSeconds: number): number {
  const seconds = /^(\d+)s$/.exec(new URL(request.url).searchParams.get('timeout') ?? '')?.[1]
  const timeoutMs = (Number(seconds) || defaultSeconds) * 1000
  return timeoutMs - Math.min(timeoutMs / 4, 1000)
}

async function readReview<ReviewRequest extends { readonly uid: string }>(
  request: Request,
  { apiVersion, kind, maxMebibytes, problemOf }: ReviewHandler<ReviewRequest>,
  signal: AbortSignal,
): Promise<ReviewRequest> {
  if (request.method !== 'POST') throw new Refusal(405, `the method must be POST, got ${request.method}`)
  const contentType = request.headers.get('content-type')
  if (!/^application\/json\s*(;|$)/i.test(contentType ?? '')) {
    throw new Refusal(415, `the Content-Type must be application/json, got ${describeValue(contentType)}`)
  }
  const review = Object(parseJSON(await readText(request, maxMebibytes, signal))) as KubeObject & {
    request?: Partial<ReviewRequest>
  }
  if (review.apiVersion !== apiVersion || review.kind !== kind) {
    const found = `${describeValue(review.apiVersion)} and ${describeValue(review.kind)}`
    throw new Refusal(400, `apiVersion and kind must be "${apiVersion}" and "${kind}", got ${found}`)
  }
  if (!isRecord(review.request)) throw new Refusal(400, 'request must be an object')
  const problem = typeof review.request.uid === 'string' ? problemOf(review.request) : 'request.uid must be a string'
  if (problem) throw new Refusal(400, problem)
  return review.request as ReviewRequest
}

async function readText(request: Request, maxMebibytes: number, signal: AbortSignal): Promise<string> {
  const tooLarge = (): Refusal => new Refusal(413, `the body exceeds ${maxMebibytes} MiB`)
  const chunks = limitedBody(request.headers, chunksOf(request, signal), maxMebibytes * 2 ** 20, tooLarge)
  const decoder = new TextDecoder()
  let text = ''
  for await (const chunk of chunks) text += decoder.decode(chunk, { stream: true })
  return text + decoder.decode()
}

/** Yields the request's body. Never cancels it, because the server might close the connection before responding. */
async function* chunksOf(request: Request, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const body = requestBody(request)
  if (!body) return
  const reader: ReadableStreamDefaultReader<Uint8Array> = body.getReader()
  for (;;) {
    const { done, value } = await abortable(reader.read(), signal)
    if (done) return
    yield value
  }
}
