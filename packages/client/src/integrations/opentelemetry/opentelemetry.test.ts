import { SpanKind, SpanStatusCode, context, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics'
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace'
import { afterEach, expect, it } from 'vitest'
import { NOT_YET, type Scripted, configMap } from '../../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, after, setup, write } from '../../../test/support/stubs/scripted-session.ts'
import { attachOpenTelemetry } from './opentelemetry.ts'

class ManualReader extends MetricReader {
  protected async onShutdown() {}
  protected async onForceFlush() {}
}

async function start(script: Scripted[]) {
  const exporter = new InMemorySpanExporter()
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable())
  trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }))
  const reader = new ManualReader()
  const bench = setup([configMap('a', '7'), ...script])
  await bench.fetch(LIST, write)
  const detach = attachOpenTelemetry(bench.session, { meterProvider: new MeterProvider({ readers: [reader] }) })
  return { ...bench, detach, reader, spans: () => exporter.getFinishedSpans() }
}

afterEach(() => {
  for (const api of [trace, context]) api.disable()
})

const TEMPLATE = '/api/v1/namespaces/{namespace}/configmaps/{name}'
const COMMON = { 'http.request.method': 'GET', 'server.address': 'h', 'server.port': 6443, 'url.template': TEMPLATE }

it('records a client span for each attempt under the active span', async () => {
  const { fetch, clock, spans } = await start([NOT_YET, configMap('a', '7')])
  const parent = trace.getTracer('test').startSpan('parent')
  await after(
    clock,
    4000,
    context.with(trace.setSpan(context.active(), parent), () => fetch(`${OBJECT}?token=x&resourceVersion=0`)),
  )
  const span = { name: `GET ${TEMPLATE}`, kind: SpanKind.CLIENT, parentSpanContext: parent.spanContext() }
  const attributes = { ...COMMON, 'url.full': `${OBJECT}?token=REDACTED&resourceVersion=7`, 'freshread.pin': '7' }
  expect(spans()).toMatchObject([
    { ...span, status: { code: SpanStatusCode.ERROR }, attributes: { ...attributes, 'error.type': '504' } },
    { ...span, status: { code: SpanStatusCode.UNSET }, attributes: { ...attributes, 'http.request.resend_count': 1 } },
  ])
})

it('records durations in seconds, without object names', async () => {
  const { fetch, clock, reader } = await start([NOT_YET, NOT_YET, configMap('a', '7')])
  await after(clock, 7000, fetch(`${OBJECT}?resourceVersion=0`, { freshRead: { maxWaitMs: 5000 } }))
  const { metrics } = (await reader.collect()).resourceMetrics.scopeMetrics[0]!
  const points = Object.fromEntries(metrics.map(({ descriptor, dataPoints }) => [descriptor.name, dataPoints]))
  expect(points).toMatchObject({
    'http.client.request.duration': [{ value: { count: 2, sum: 6 } }, { value: { count: 1 } }],
    'freshread.wait.duration': [{ value: { sum: 1 }, attributes: { 'freshread.reason': 'behind' } }],
    'freshread.unpins': [{ value: 1 }],
  })
  expect(points['http.client.request.duration']![1]!.attributes).toEqual({
    ...COMMON,
    'http.response.status_code': 200,
  })
})

it('marks a network failure as an error but not an abort, and stops when detached', async () => {
  const { fetch, clock, spans, detach } = await start([{ broken: true }, NOT_YET, configMap('a', '7')])
  const controller = new AbortController()
  clock.setTimeout(() => controller.abort(), 500)
  await expect(after(clock, 500, fetch(OBJECT, { signal: controller.signal }))).rejects.toThrow('aborted')
  detach()
  await fetch(OBJECT)
  expect(spans().map(({ attributes }) => attributes['error.type'])).toEqual(['TypeError', undefined])
})

it('records the whole duration and the result of held writes', async () => {
  const { fetch, clock, session } = setup([{ status: 502 }], { waitForServerMs: 29_000, warn() {} })
  await fetch(LIST, write)
  const reader = new ManualReader()
  attachOpenTelemetry(session, { meterProvider: new MeterProvider({ readers: [reader] }) })
  await after(clock, 40_000, Promise.all(Array.from({ length: 8 }, () => fetch(LIST, write))))
  const { metrics } = (await reader.collect()).resourceMetrics.scopeMetrics[0]!
  expect(metrics.find(({ descriptor }) => descriptor.name === 'freshread.call.duration')!.dataPoints).toMatchObject([
    {
      attributes: { 'freshread.resource': 'configmaps', 'freshread.result': 'failed' },
      value: { count: 8, min: 29, buckets: { boundaries: expect.arrayContaining([120]) } },
    },
  ])
})

it('records the queue of a write that waits for an earlier one', async () => {
  const { fetch, clock, reader } = await start([{ ...configMap('a', '7'), after: 1000 }])
  const patch = () => fetch(OBJECT, { method: 'PATCH' })
  await after(clock, 2000, Promise.all([patch(), patch()]))
  const { metrics } = (await reader.collect()).resourceMetrics.scopeMetrics[0]!
  const waits = metrics.find(({ descriptor }) => descriptor.name === 'freshread.wait.duration')!
  expect(waits.dataPoints).toMatchObject([{ attributes: { 'freshread.queue': 'order' } }])
})
