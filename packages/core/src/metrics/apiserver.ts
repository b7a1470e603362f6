import type { CounterSeries, GaugeSeries, HistogramSeries, MetricsRegistry } from './registry.ts'

/** Labels of the watch metrics. */
export interface WatchMetricLabels {
  readonly group: string
  readonly version: string
  readonly resource: string
}

/** Metrics of watches as they are served over HTTP (`pkg/endpoints/metrics/metrics.go`). */
export interface WatchMetrics {
  /** The number of watch events sent. */
  events(labels: WatchMetricLabels): CounterSeries
  /** Sizes of the events sent, in bytes. */
  eventSizes(labels: WatchMetricLabels): HistogramSeries
  /**
   * The seconds from the arrival of a streaming list request until the server sends the bookmark that ends the initial
   * events.
   */
  watchListDuration(
    labels: WatchMetricLabels & { readonly scope: 'resource' | 'namespace' | 'cluster' },
  ): HistogramSeries
}

/** Registers the watch metrics (`pkg/endpoints/metrics/metrics.go`). Idempotent. */
export function watchMetrics(registry: MetricsRegistry): WatchMetrics {
  const labelNames = ['group', 'version', 'resource'] as const
  const events = registry.counter({
    name: 'apiserver_watch_events_total',
    help: 'Events that were sent on watches.',
    labelNames,
    stability: 'BETA',
  })
  const eventSizes = registry.histogram({
    name: 'apiserver_watch_events_sizes',
    help: 'Sizes in bytes of the events that were sent on watches.',
    labelNames,
    stability: 'BETA',
    buckets: [1024, 2048, 4096, 8192, 16_384, 32_768, 65_536, 131_072],
  })
  const watchListDuration = registry.histogram({
    name: 'apiserver_watch_list_duration_seconds',
    help: 'Seconds until the initial events of a watch had been sent.',
    labelNames: [...labelNames, 'scope'],
    stability: 'BETA',
    buckets: [0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60, 90, 120, 180, 300],
  })
  const only = ({ group, version, resource }: WatchMetricLabels): WatchMetricLabels => ({ group, version, resource })
  return {
    events: (labels) => events.labels({ ...only(labels) }),
    eventSizes: (labels) => eventSizes.labels({ ...only(labels) }),
    watchListDuration: (labels) => watchListDuration.labels({ ...only(labels), scope: labels.scope }),
  }
}

/** Labels of the request metrics. A label that does not apply is `''`. */
export interface RequestMetricLabels {
  /** The request's verb, such as `GET`, `LIST`, `WATCH`, `POST`, `APPLY` or `CONNECT`. */
  readonly verb: string
  readonly group: string
  readonly version: string
  readonly resource: string
  /** The subresource, or the path of a non-resource request. */
  readonly subresource: string
  readonly scope: '' | 'resource' | 'namespace' | 'cluster'
  readonly component: '' | 'apiserver'
}

/** Request metrics (`pkg/endpoints/metrics/metrics.go: MonitorRequest`). */
export interface RequestMetrics {
  /** Records a completed request. A watch completes when it ends. */
  answered(labels: RequestMetricLabels, answer: { dryRun: string; code: number; seconds: number }): void
  /** The number of open long-running requests. */
  longRunning(labels: RequestMetricLabels): GaugeSeries
}

/** Registers the request metrics. Idempotent. */
export function requestMetrics(registry: MetricsRegistry): RequestMetrics {
  const labelNames = ['verb', 'group', 'version', 'resource', 'subresource', 'scope', 'component'] as const
  const total = registry.counter({
    name: 'apiserver_request_total',
    help: 'Requests that were answered.',
    labelNames: ['verb', 'dry_run', ...labelNames.slice(1), 'code'],
    stability: 'STABLE',
  })
  const duration = registry.histogram({
    name: 'apiserver_request_duration_seconds',
    help: 'Seconds until requests had been answered.',
    labelNames: ['verb', 'dry_run', ...labelNames.slice(1)],
    stability: 'STABLE',
    buckets: [0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60],
  })
  const longRunning = registry.gauge({
    name: 'apiserver_longrunning_requests',
    help: 'Requests that are open and stay so: watches above all.',
    labelNames,
    stability: 'STABLE',
  })
  /**
   * Caches the series for each combination of labels. Looking them up in the registry every time would noticeably slow
   * small requests.
   */
  const seriesByKey = new Map<string, { readonly total: CounterSeries; readonly duration: HistogramSeries }>()
  return {
    answered(labels, { dryRun, code, seconds }) {
      const { verb, group, version, resource, subresource, scope } = labels
      const key = `${verb} ${code} ${scope} ${resource} ${group} ${version} ${dryRun} ${subresource}`
      const series = seriesByKey.getOrInsertComputed(key, () => {
        const all = { ...labels, dry_run: dryRun }
        return { total: total.labels({ ...all, code: String(code) }), duration: duration.labels(all) }
      })
      series.total.inc()
      series.duration.observe(seconds)
    },
    longRunning: (labels) => longRunning.labels({ ...labels }),
  }
}
