import {
  type Attributes,
  type Meter,
  type MeterProvider,
  type Span,
  SpanKind,
  SpanStatusCode,
  type Tracer,
  type TracerProvider,
  metrics,
  trace,
} from '@opentelemetry/api'
import { checkSession } from '../../adapters/check-session.ts'
import { validateOptions, withMethods } from '../../lib/validate.ts'
import { resourceKey } from '../../protocol/cluster.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import type { AttemptEvent, FreshReadSession, ResponseEvent } from '../../session/index.ts'
import { errorType, redactUrl } from '../redact.ts'
import { subscribe } from '../subscribe.ts'

/** Options of {@link attachOpenTelemetry}. */
export interface OpenTelemetryOptions {
  /** Default: the global provider. */
  readonly tracerProvider?: TracerProvider
  /** Default: the global provider, which must be registered before this call. */
  readonly meterProvider?: MeterProvider
}

export const SCOPE = '@freshread/client'
/** The histogram buckets that OpenTelemetry's HTTP conventions recommend, in seconds. */
export const DURATION_BUCKETS: number[] = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10]

/**
 * Records a span for each attempt and metrics for a session, following OpenTelemetry's HTTP client conventions.
 *
 * A span's attributes include `http.request.resend_count`, a redacted `url.full`, `freshread.pin` and
 * `freshread.outcome`. The span of a streamed list or watch ends when the headers arrive. A shared read appears under
 * its first caller.
 *
 * The histogram `http.client.request.duration` has `http.request.method`, `server.address`, `server.port`,
 * `url.template`, `http.response.status_code` and `error.type`. The histogram `freshread.wait.duration` and the
 * counters `freshread.unpins` and `freshread.give_ups` have `freshread.resource` and `freshread.reason`;
 * `freshread.rewinds` has only the resource. The histogram `freshread.call.duration` measures whole calls, and has the
 * resource and `freshread.result`. Durations are in seconds.
 *
 * A wait in a queue adds 0 to `freshread.wait.duration`, with the queue's name in `freshread.queue`.
 *
 * A span has a name such as `GET /api/v1/namespaces/{namespace}/pods/{name}`. If your HTTP client has its own
 * instrumentation, each attempt is recorded twice. The session's records have the scope `@freshread/client`, so you can
 * filter by that.
 *
 * @returns a function that stops recording and ends the open spans
 * @example
 * ```ts
 * const detach = attachOpenTelemetry(kube.session) // after starting your SDK
 * ```
 */
export function attachOpenTelemetry(session: FreshReadSession, options?: OpenTelemetryOptions): () => void {
  checkSession('attachOpenTelemetry', session)
  const { tracerProvider = trace, meterProvider = metrics } = validateOptions('attachOpenTelemetry', options, {
    tracerProvider: withMethods('getTracer'),
    meterProvider: withMethods('getMeter'),
  })
  const stopSpans = recordSpans(session, tracerProvider.getTracer(SCOPE))
  const stopMetrics = recordMetrics(session, meterProvider.getMeter(SCOPE))
  return () => {
    stopSpans()
    stopMetrics()
  }
}

function recordSpans(session: FreshReadSession, tracer: Tracer): () => void {
  const open = new Map<RequestInfo, Span>()
  const start = (event: AttemptEvent): void => {
    const { request, method, url, attempt, pin } = event
    const attributes = {
      ...requestAttributes(event),
      'url.full': redactUrl(url).href,
      ...(attempt > 1 && { 'http.request.resend_count': attempt - 1 }),
      ...(pin && { 'freshread.pin': pin }),
    }
    open.set(request, tracer.startSpan(`${method} ${urlTemplate(request)}`, { kind: SpanKind.CLIENT, attributes }))
  }
  const end = (event: ResponseEvent): void => {
    const span = open.get(event.request)
    if (!span) return
    open.delete(event.request)
    span.setAttributes({ ...responseAttributes(event), 'freshread.outcome': event.outcome.kind })
    if (failureType(event)) span.setStatus({ code: SpanStatusCode.ERROR })
    span.end()
  }
  const unsubscribe = subscribe(session, { try: start, retry: start, response: end })
  return () => {
    unsubscribe()
    for (const span of open.values()) span.end()
    open.clear()
  }
}

function recordMetrics(session: FreshReadSession, meter: Meter): () => void {
  const seconds = { unit: 's', advice: { explicitBucketBoundaries: DURATION_BUCKETS } }
  const requests = meter.createHistogram('http.client.request.duration', {
    ...seconds,
    description: 'Duration of HTTP client requests.',
  })
  const waits = meter.createHistogram('freshread.wait.duration', { ...seconds, description: 'Delays before retries.' })
  const calls = meter.createHistogram('freshread.call.duration', {
    unit: 's',
    advice: { explicitBucketBoundaries: [...DURATION_BUCKETS, 15, 30, 60, 120] },
    description: 'Duration of calls, including all attempts and waits.',
  })
  const unpins = meter.createCounter('freshread.unpins', {
    unit: '{read}',
    description: 'Reads that dropped their pin.',
  })
  const giveUps = meter.createCounter('freshread.give_ups', {
    unit: '{call}',
    description: 'Transient failures returned to the caller.',
  })
  const rewinds = meter.createCounter('freshread.rewinds', {
    unit: '{rewind}',
    description: 'Storage rewinds detected.',
  })
  return subscribe(session, {
    response: (event) =>
      requests.record(event.durationMs / 1000, { ...requestAttributes(event), ...responseAttributes(event) }),
    wait: (event) => waits.record(event.delayMs / 1000, decisionAttributes(event)),
    end: (event) =>
      calls.record(event.durationMs / 1000, { ...decisionAttributes(event), 'freshread.result': event.result }),
    unpin: (event) => unpins.add(1, decisionAttributes(event)),
    'give-up': (event) => giveUps.add(1, decisionAttributes(event)),
    rewind: (event) => rewinds.add(1, decisionAttributes(event)),
  })
}

/** Metrics use these attributes too, so they omit high-cardinality values: object names and resource versions. */
function requestAttributes({ request, method, url }: AttemptEvent): Attributes {
  const { hostname, port, protocol } = redactUrl(url)
  return {
    'http.request.method': method,
    'server.address': hostname.replace(/^\[|\]$/g, ''),
    'server.port': Number(port) || (protocol === 'https:' ? 443 : 80),
    'url.template': urlTemplate(request),
  }
}

function responseAttributes(event: ResponseEvent): Attributes {
  const type = failureType(event)
  return { ...(event.status > 0 && { 'http.response.status_code': event.status }), ...(type && { 'error.type': type }) }
}

function decisionAttributes({
  request,
  reason,
  queue,
}: {
  request: RequestInfo
  reason?: string
  queue?: string
}): Attributes {
  return {
    'freshread.resource': resourceKey(request),
    ...(reason && { 'freshread.reason': reason }),
    ...(queue && { 'freshread.queue': queue }),
  }
}

/** Returns `error.type`. OpenTelemetry counts a client's 4xx and 5xx as errors, but not a cancellation. */
function failureType({ status, error }: ResponseEvent): string | undefined {
  if (status > 0) return status >= 400 ? String(status) : undefined
  const type = errorType(error)
  return ['AbortError', 'ABORT_ERR', 'ERR_CANCELED', 'UND_ERR_ABORTED'].includes(type) ? undefined : type
}

function urlTemplate({ group, version, namespace, resource, name, subresource }: RequestInfo): string {
  const api = group ? `/apis/${group}` : '/api'
  return [api, version, namespace && 'namespaces/{namespace}', resource, name && '{name}', subresource]
    .filter(Boolean)
    .join('/')
}
