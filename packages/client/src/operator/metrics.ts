// The names, labels and buckets are controller-runtime's, so that its dashboards and alerts work.
import { Counter, Gauge, Histogram, Registry, collectDefaultMetrics, exponentialBuckets } from 'prom-client'
import type { KubeClient } from '../api/kube-client.ts'
import { addressOfCollection } from '../api/resource/observe-listing.ts'
import type { KubeCache } from '../cache/views/kube-cache.ts'
import { findMonitor } from '../cache/views/read-monitor.ts'
import { EventWriter } from '../controller/recorder/event-writer.ts'
import type { ReconcileEnding, RunObserver, SupervisedRun } from '../controller/supervision.ts'
import { monotonicNow } from '../lib/clock.ts'
import type { ResponseEvent } from '../session/index.ts'

interface MetricsOptions {
  readonly kube: KubeClient
  readonly cache: KubeCache
  /** The running controllers, by name. */
  readonly runs: ReadonlyMap<string, SupervisedRun>
  /** Whether this replica holds each Lease. */
  readonly leases: ReadonlyMap<string, boolean>
}

export interface WebhookObserver {
  /** Records the start of a request. Returns a function that records its response. */
  onRequest(webhook: string): (code: number) => void
  onError(webhook: string): void
}

type Labels = Record<string, string>
type Sample = readonly [labels: Labels, value: number]

const RECONCILE_BUCKETS = [
  0.005, 0.01, 0.025, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.25, 1.5, 1.75, 2,
  2.5, 3, 3.5, 4, 4.5, 5, 6, 7, 8, 9, 10, 15, 20, 25, 30, 40, 50, 60,
]
const QUEUE_BUCKETS = exponentialBuckets(1e-8, 10, 12).map((bound) => Number(bound.toPrecision(1)))
const WAIT_BUCKETS = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5]
const CONTROLLER = ['controller']
const QUEUE = ['name', 'controller']
const WEBHOOK = ['webhook']
const RESULTS: Record<ReconcileEnding, string> = {
  success: 'success',
  requeue: 'requeue_after',
  error: 'error',
  timeout: 'error',
}

/** The Prometheus metrics of one operator. */
export class OperatorMetrics {
  readonly #registry = new Registry()
  readonly #options: MetricsOptions
  readonly #reconciles = this.#counter('controller_runtime_reconcile_total', 'Reconciles.', [...CONTROLLER, 'result'])
  readonly #errors = this.#counter('controller_runtime_reconcile_errors_total', 'Failed reconciles.', CONTROLLER)
  readonly #timeouts = this.#counter('controller_runtime_reconcile_timeouts_total', 'Timed-out reconciles.', CONTROLLER)
  readonly #durations = this.#histogram(
    'controller_runtime_reconcile_time_seconds',
    'Duration of reconciles.',
    CONTROLLER,
    RECONCILE_BUCKETS,
  )
  readonly #adds = this.#counter('workqueue_adds_total', 'Keys that were queued.', QUEUE)
  readonly #retries = this.#counter('workqueue_retries_total', 'Retries that were scheduled.', QUEUE)
  readonly #queued = this.#histogram('workqueue_queue_duration_seconds', 'Time that keys waited.', QUEUE, QUEUE_BUCKETS)
  readonly #worked = this.#histogram('workqueue_work_duration_seconds', 'Time that keys took.', QUEUE, QUEUE_BUCKETS)
  readonly #skipped = this.#counter('freshread_keys_skipped_total', 'Queued keys of other replicas.', CONTROLLER)
  readonly #requests = this.#counter('rest_client_requests_total', 'Attempts of requests.', ['code', 'method', 'host'])

  constructor(options: MetricsOptions) {
    this.#options = options
    collectDefaultMetrics({ register: this.#registry })
    this.#addGauges()
    this.#addCacheMetrics()
    options.kube.session.on('response', this.#onResponse)
  }

  get contentType(): string {
    return this.#registry.contentType
  }

  /** Returns the operator's metrics, followed by the user's. If a name is in both, only the user's metric is kept. */
  async text(usersText: string): Promise<string> {
    const replaced = new Set(Array.from(usersText.matchAll(/^# TYPE (\S+)/gm), ([, name]) => name))
    const kept = this.#registry.getMetricsAsArray().filter(({ name }) => !replaced.has(name))
    const texts = await Promise.all(kept.map(({ name }) => this.#registry.getSingleMetricAsString(name)))
    return `${[...texts, usersText].join('\n\n').trimEnd()}\n`
  }

  close(): void {
    this.#options.kube.session.off('response', this.#onResponse)
  }

  /** Creates a controller's counters at zero, so that a rate includes their first increase. */
  observerOf(controller: string): RunObserver {
    const labels = { controller }
    const queue = { name: controller, controller }
    for (const result of Object.values(RESULTS)) this.#reconciles.inc({ controller, result }, 0)
    for (const counter of [this.#errors, this.#timeouts, this.#skipped]) counter.inc(labels, 0)
    for (const counter of [this.#adds, this.#retries]) counter.inc(queue, 0)
    return {
      onAdd: () => this.#adds.inc(queue),
      onSkipped: () => this.#skipped.inc(labels),
      onRetry: () => this.#retries.inc(queue),
      onGet: (queuedMs) => this.#queued.observe(queue, queuedMs / 1000),
      onFinished: (ending, durationMs) => {
        this.#reconciles.inc({ controller, result: RESULTS[ending] })
        if (RESULTS[ending] === 'error') this.#errors.inc(labels)
        if (ending === 'timeout') this.#timeouts.inc(labels)
        this.#durations.observe(labels, durationMs / 1000)
        this.#worked.observe(queue, durationMs / 1000)
      },
    }
  }

  /** Adds the metrics of the webhooks with these paths. */
  observerOfWebhooks(paths: Iterable<string>): WebhookObserver {
    const prefix = 'controller_runtime_webhook'
    const requests = this.#counter(`${prefix}_requests_total`, 'Requests to webhooks.', [...WEBHOOK, 'code'])
    const latency = this.#histogram(`${prefix}_latency_seconds`, 'Duration of reviews.', WEBHOOK, QUEUE_BUCKETS)
    const errors = this.#counter('freshread_webhook_errors_total', 'Reviews that threw or timed out.', WEBHOOK)
    const inFlight = new Gauge({
      name: `${prefix}_requests_in_flight`,
      help: 'Running reviews.',
      labelNames: WEBHOOK,
      registers: [this.#registry],
    })
    for (const webhook of paths) {
      for (const code of [200, 500]) requests.inc({ webhook, code }, 0)
      errors.inc({ webhook }, 0)
      inFlight.set({ webhook }, 0)
    }
    return {
      onRequest(webhook) {
        const stopTimer = latency.startTimer({ webhook })
        inFlight.inc({ webhook })
        return (code) => {
          stopTimer()
          inFlight.dec({ webhook })
          requests.inc({ webhook, code })
        }
      },
      onError: (webhook) => errors.inc({ webhook }),
    }
  }

  #addGauges(): void {
    const { kube, runs, leases } = this.#options
    const perController = (value: (run: SupervisedRun) => number) => (): Sample[] =>
      Array.from(runs, ([controller, run]) => [{ controller }, value(run)])
    const perQueue = (value: (run: SupervisedRun) => number, more?: Labels) => (): Sample[] =>
      Array.from(runs, ([controller, run]) => [{ name: controller, controller, ...more }, value(run)])
    const ages = (run: SupervisedRun): number[] =>
      run.active().map(({ startedAt }) => (monotonicNow(kube.session.options.clock) - startedAt) / 1000)

    this.#gauge(
      'controller_runtime_max_concurrent_reconciles',
      'Workers.',
      CONTROLLER,
      perController((run) => run.concurrency),
    )
    this.#gauge(
      'controller_runtime_active_workers',
      'Running reconciles.',
      CONTROLLER,
      perController((run) => run.active().length),
    )
    this.#gauge('workqueue_depth', 'Keys that wait for a worker.', [...QUEUE, 'priority'], () => [
      ...perQueue((run) => run.depthOf('normal'), { priority: '0' })(),
      ...perQueue((run) => run.depthOf('low'), { priority: '-100' })(),
    ])
    this.#gauge(
      'workqueue_unfinished_work_seconds',
      'Total age of the running reconciles.',
      QUEUE,
      perQueue((run) => ages(run).reduce((sum, age) => sum + age, 0)),
    )
    this.#gauge(
      'workqueue_longest_running_processor_seconds',
      'Age of the oldest running reconcile.',
      QUEUE,
      perQueue((run) => Math.max(0, ...ages(run))),
    )
    this.#gauge('leader_election_master_status', '1 if this replica holds the Lease.', ['name'], () =>
      Array.from(leases, ([name, isHeld]) => [{ name }, Number(isHeld)]),
    )
    const dropped = new Counter({
      name: 'freshread_events_dropped_total',
      help: 'Events that were not written.',
      registers: [],
      collect() {
        this.reset()
        this.inc(EventWriter.of(kube.session).dropped)
      },
    })
    this.#registry.registerMetric(dropped)
  }

  #addCacheMetrics(): void {
    const labelNames = ['resource', 'outcome', 'reason']
    const reads = this.#counter('freshread_cache_reads_total', 'Reads from views.', labelNames)
    const waits = this.#histogram(
      'freshread_cache_wait_duration_seconds',
      'Time that reads from views waited for a watch.',
      ['resource'],
      WAIT_BUCKETS,
    )
    findMonitor(this.#options.cache)?.listeners.add(({ view, outcome, reason = '', waitedMs }) => {
      const { resource } = addressOfCollection(view.resource)
      reads.inc({ resource, outcome, reason })
      waits.observe({ resource }, waitedMs / 1000)
    })
  }

  readonly #onResponse = ({ status, method, url }: ResponseEvent): void => {
    const host = URL.canParse(url) ? new URL(url).host : ''
    this.#requests.inc({ code: status ? String(status) : '<error>', method, host })
  }

  #counter(name: string, help: string, labelNames: readonly string[]): Counter {
    return new Counter({ name, help, labelNames, registers: [this.#registry] })
  }

  #histogram(name: string, help: string, labelNames: readonly string[], buckets: number[]): Histogram {
    return new Histogram({ name, help, labelNames, buckets, registers: [this.#registry] })
  }

  #gauge(name: string, help: string, labelNames: readonly string[], samples: () => Sample[]): void {
    const gauge = new Gauge({
      name,
      help,
      labelNames,
      registers: [],
      collect() {
        for (const [labels, value] of samples()) this.set(labels, value)
      },
    })
    this.#registry.registerMetric(gauge)
  }
}
