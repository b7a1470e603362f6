import type { Clock } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { messageWithStack } from '../../lib/error-stack.ts'
import { printError } from '../../lib/terminal.ts'
import { iterateStream } from '../../lib/iterate-stream.ts'
import type { WebhookHandler, WebhookHandlers } from '../resources/webhook-target.ts'
import { REQUEST_HEADERS, readLimited, type HttpResponse } from './network.ts'

export interface CallControl {
  readonly clock: Clock
  readonly signal: AbortSignal
}

/** Posts JSON to a fetch-style handler in this process. */
export async function postToHandler(
  handlers: WebhookHandlers,
  address: URL,
  body: string,
  { clock, signal }: CallControl,
): Promise<HttpResponse> {
  const path = decodeURIComponent(address.pathname)
  const request = new Request(address, { method: 'POST', headers: REQUEST_HEADERS, body, signal })
  const response = await handlerFor(handlers, path).fetch(request, { clock, onError: (error) => logError(path, error) })
  if (typeof response?.arrayBuffer !== 'function') throw new Error("the webhook's fetch() did not return a Response")
  // Stream the body if possible. An empty response has no body stream, and some fetch polyfills never provide one.
  const chunks = response.body?.getReader
    ? iterateStream(response.body)
    : [new Uint8Array(await response.arrayBuffer())]
  return {
    status: response.status,
    headers: { 'content-type': response.headers.get('content-type') ?? undefined },
    body: await readLimited(chunks),
  }
}

function handlerFor(handlers: WebhookHandlers, path: string): WebhookHandler {
  if ('fetch' in handlers) return handlers
  const handler =
    handlers.find((candidate) => candidate.path === path) ?? handlers.find(({ aliases }) => aliases?.includes(path))
  if (handler !== undefined) return handler
  const paths = handlers.map((candidate) => candidate.path).join(', ') || 'none'
  throw new Error(`no handler in the option webhookHandlers has the path ${goQuote(path)} (their paths: ${paths})`)
}

/**
 * Prints a webhook's error with its stack trace. The webhook's response omits the stack, so this log is the only place
 * where the user can see it.
 */
function logError(path: string, error: unknown): void {
  printError(`freshread: the webhook at ${path} failed: ${messageWithStack(error)}`)
}
