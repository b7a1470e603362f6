// Serves an operator's webhooks over TLS.
//
// The API server does not retry a review, and keeps calling a terminating pod until its endpoint has been removed. It
// also keeps using its open connections after that. A shutdown therefore has three steps:
//
//   keep serving, but close each connection after its response -> close the port -> finish the reviews in flight
import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { type Server, createServer } from 'node:https'
import type { Socket } from 'node:net'
import { getHeapStatistics } from 'node:v8'
import { type Clock, delay } from '../lib/clock.ts'
import { withDeadline } from '../lib/deadline.ts'
import { failureResponse } from '../lib/failure-response.ts'
import type { Logger } from '../lib/logger.ts'
import { messageOf } from '../lib/platform.ts'
import { onAbort } from '../lib/signal.ts'
import { describeValue } from '../lib/validate.ts'
import { type WarningSession, logWarning } from '../lib/warnings.ts'
import { HOST_SESSION } from '../registries/host-session.ts'
import { listen } from './listen.ts'
import { logFailure } from './logging.ts'
import type { WebhookObserver } from './metrics.ts'
import type { ServedWebhook, WebhookSettings } from './options.ts'
import { ServingCertificate } from './serving-certificate.ts'

/** Exceeds the API server's 90-second idle timeout, so that we never close a connection that it is about to use. */
const KEEP_ALIVE_MS = 120_000
/** The grace period for reviews after the operator fails. The process must exit before another leader starts. */
const FAILURE_GRACE_MS = 1000
/** The largest review to accept. A review needs about ten times its size in memory, and could exhaust the heap. */
const MAX_BODY_BYTES = Math.floor(getHeapStatistics().heap_size_limit * 0.04)
/** Reviews above this size run one at a time, to limit memory use. */
const LARGE_BODY_BYTES = 2 ** 20

interface WebhookServerOptions extends WebhookSettings {
  readonly gracePeriodMs: number
  readonly shutdown: AbortSignal
  readonly clock: Clock
  readonly logger: Logger | undefined
  readonly observer: WebhookObserver | undefined
  readonly session: WarningSession
  /** Finds the webhook for a path that another release has registered. */
  readonly fallback: (path: string, host: string | undefined) => Promise<ServedWebhook | undefined>
}

export class WebhookServer {
  readonly #options: WebhookServerOptions
  readonly #server: Server
  /** The open sockets, which `close` destroys. `server.close()` does not close a socket that has sent no request. */
  readonly #sockets = new Set<Socket>()
  readonly #inFlight = new Set<ServerResponse>()
  readonly #failed = new AbortController()
  #shutdownDelay: Promise<void> | undefined
  #lastLargeReview: Promise<void> = Promise.resolve()

  /** @throws if the certificate is missing or invalid */
  constructor(options: WebhookServerOptions) {
    this.#options = options
    const certificate = new ServingCertificate(options, (message) =>
      logWarning(options.session, 'certificate', message),
    )
    this.#server = createServer(certificate.pair, (request, response) => void this.#handle(request, response))
    this.#server.keepAliveTimeout = KEEP_ALIVE_MS
    // Reload the certificate for each connection. That costs less than the handshake, and a file watcher can miss
    // changes.
    this.#server.prependListener('connection', (socket: Socket) => {
      this.#sockets.add(socket.on('close', () => this.#sockets.delete(socket)))
      if (!certificate.reload()) return
      this.#server.setSecureContext(certificate.pair)
      options.logger?.info({ certFile: options.certFile }, 'Reloaded the certificate of the webhooks')
    })
  }

  async listen(): Promise<void> {
    const { host, logger, webhooks, shutdown, clock, shutdownDelayMs } = this.#options
    const port = await listen(this.#server, this.#options.port, host, 'webhookServer.')
    logger?.info({ host, port, paths: [...webhooks.keys()] }, 'Serving webhooks')
    if (shutdownDelayMs === 0) return
    onAbort(shutdown, () => (this.#shutdownDelay = delay(clock, shutdownDelayMs, this.#failed.signal).catch(() => {})))
  }

  /**
   * Closes the port after the shutdown delay, and lets the reviews in flight finish.
   * @param hasFailed skips the delay. The delay gives Kubernetes time to remove a terminating pod from the Service,
   * but a pod whose operator has failed is not terminating
   */
  async close(hasFailed: boolean): Promise<void> {
    const { clock, gracePeriodMs, session } = this.#options
    if (hasFailed) this.#failed.abort()
    await this.#shutdownDelay
    const closed = once(this.#server.close(), 'close')
    const limits = { timeoutMs: hasFailed ? FAILURE_GRACE_MS : gracePeriodMs }
    await withDeadline(clock, limits, async (signal) => {
      for (const response of this.#inFlight) await once(response, 'close', { signal })
    }).catch(() =>
      logWarning(session, 'shutdown', `aborting ${this.#inFlight.size} webhook requests after ${limits.timeoutMs} ms`),
    )
    for (const socket of this.#sockets) socket.destroy()
    await closed
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const path = request.url!.replace(/\?.*/, '')
    const own = this.#options.webhooks.get(path)
    const onFinished = own && this.#options.observer?.onRequest(path)
    const disconnected = new AbortController()
    this.#inFlight.add(response)
    response.on('close', () => {
      this.#inFlight.delete(response)
      if (!response.writableEnded) disconnected.abort()
    })
    const body = request.iterator({ destroyOnReturn: false })
    try {
      const webhook = own ?? (await this.#options.fallback(path, request.headers.host))
      const result = webhook
        ? await this.#call(webhook, request, body, disconnected.signal)
        : failureResponse({
            code: 404,
            message: `No webhook has the path ${describeValue(path)}; add it to "webhooks" of runOperator`,
          })
      await this.#send(response, result)
    } catch (error) {
      this.#onError(path, error)
      await this.#send(response, failureResponse({ code: 500, message: 'The webhook failed; its log has the details' }))
    }
    onFinished?.(response.statusCode)
    // Drain the unread body, because a client may not read the response until it has finished sending.
    await body.return?.()
    request.resume()
  }

  async #call(
    webhook: ServedWebhook,
    { method, url, headers }: IncomingMessage,
    body: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
  ): Promise<Response> {
    if (method !== 'POST') {
      return failureResponse({ code: 405, message: `The method must be POST, got ${method}` }, { allow: 'POST' })
    }
    const size = Number(headers['content-length'])
    if (size > MAX_BODY_BYTES) {
      const remedy = "list in pages, or raise the operator's --max-old-space-size"
      return failureResponse({
        code: 413,
        message: `The review exceeds ${MAX_BODY_BYTES} bytes, 4% of the heap; ${remedy}`,
      })
    }
    const init = { method, headers, body, signal, duplex: 'half' } as unknown as RequestInit
    const onError = (error: unknown): void => this.#onError(webhook.path, error)
    const operator = { onError, [HOST_SESSION]: this.#options.session }
    const call = async (): Promise<Response> => webhook.fetch(new Request(`https://localhost${url}`, init), operator)
    if (!(size > LARGE_BODY_BYTES)) return call()
    const response = this.#lastLargeReview.then(call)
    this.#lastLargeReview = response.then(
      () => {},
      () => {},
    )
    return response
  }

  async #send(response: ServerResponse, result: Response): Promise<void> {
    const body = Buffer.from(await result.arrayBuffer())
    const headers = { ...Object.fromEntries(result.headers), 'content-length': body.length }
    if (this.#options.shutdown.aborted) response.setHeader('connection', 'close')
    // Call `end` only after the body is flushed, because `server.close()` destroys connections whose response has
    // ended.
    response.writeHead(result.status, headers).write(body, () => response.end())
  }

  #onError(path: string, error: unknown): void {
    const { logger, session, observer } = this.#options
    observer?.onError(path)
    logFailure(logger?.child({ webhook: path }), session, `the webhook ${path} failed: ${messageOf(error)}`, error)
  }
}
