import { checkOptionNames, type OptionNames } from '../apimachinery/options.ts'
import { formatFloat, formatLabels, escapeHelp } from './text.ts'

/** A metric's stability level, shown in its help text. */
export type StabilityLevel = 'INTERNAL' | 'ALPHA' | 'BETA' | 'STABLE'

/** Options common to all metrics. */
export interface MetricOptions {
  readonly name: string
  readonly help: string
  readonly labelNames?: readonly string[]
  /** The metric's stability level. Default: `ALPHA`. */
  readonly stability?: StabilityLevel
}

/** Options of a histogram. */
export interface HistogramOptions extends MetricOptions {
  /** The inclusive upper bounds of the buckets, in ascending order. A final `+Inf` bucket is added automatically. */
  readonly buckets: readonly number[]
}

const metricNames: OptionNames<MetricOptions> = { name: true, help: true, labelNames: true, stability: true }
const histogramNames: OptionNames<HistogramOptions> = { ...metricNames, buckets: true }

/** The metrics of one server (`component-base: metrics/registry.go`). */
export class MetricsRegistry {
  readonly #metrics = new Map<string, Metric<Series>>()
  readonly #collectors = new Set<() => void>()
  readonly #shared = new Map<(registry: MetricsRegistry) => unknown, unknown>()

  /** Creates a counter, or returns the existing one with that name. */
  counter(options: MetricOptions): Counter {
    checkOptionNames('metrics.counter', options, metricNames)
    return this.#register(options.name, () => new Counter(options), Counter)
  }

  gauge(options: MetricOptions): Gauge {
    checkOptionNames('metrics.gauge', options, metricNames)
    return this.#register(options.name, () => new Gauge(options), Gauge)
  }

  histogram(options: HistogramOptions): Histogram {
    checkOptionNames('metrics.histogram', options, histogramNames)
    return this.#register(options.name, () => new Histogram(options), Histogram)
  }

  /** Returns `make(registry)`. The result is cached, so later calls with the same function return the same value. */
  shared<M>(make: (registry: MetricsRegistry) => M): M {
    return this.#shared.getOrInsertComputed(make, () => make(this)) as M
  }

  /**
   * Registers `collect` to run before each read of the metrics, so that it can update gauges. Returns a function that
   * unregisters it.
   */
  onCollect(collect: () => void): () => void {
    this.#collectors.add(collect)
    return () => void this.#collectors.delete(collect)
  }

  /** Renders every series that has been updated at least once, in the Prometheus text format 0.0.4. */
  toText(): string {
    for (const collect of this.#collectors) collect()
    let text = ''
    for (const name of [...this.#metrics.keys()].sort()) text += this.#metrics.get(name)!.toText()
    return text
  }

  /** Returns the metric with this name, if any, so that a test can check its values. */
  get(name: string): Metric<Series> | undefined {
    for (const collect of this.#collectors) collect()
    return this.#metrics.get(name)
  }

  #register<M extends Metric<Series>>(name: string, make: () => M, type: new (...args: never[]) => M): M {
    const metric = this.#metrics.getOrInsertComputed(name, make)
    if (!(metric instanceof type)) throw new TypeError(`metric ${name} is already registered as a ${metric.type}`)
    return metric
  }
}

export interface Series {
  readonly labelValues: readonly string[]
  /** Whether the series has been updated at least once. Until then, it is left out of the metrics output. */
  touched: boolean
}

/** A named metric. It has one time series for each combination of label values. */
export abstract class Metric<S extends Series> {
  readonly name: string
  readonly help: string
  readonly stability: StabilityLevel
  readonly labelNames: readonly string[]
  abstract readonly type: 'counter' | 'gauge' | 'histogram'
  readonly #series = new Map<string, S>()

  constructor(options: MetricOptions) {
    this.name = options.name
    this.help = options.help
    this.stability = options.stability ?? 'ALPHA'
    this.labelNames = options.labelNames ?? []
  }

  /**
   * Returns the series with these labels. It appears in the metrics output after its first update. Throws a TypeError
   * for missing or unknown labels.
   */
  labels(labels: Readonly<Record<string, string>> = {}): S {
    let key = ''
    for (const name of this.labelNames) {
      const value = labels[name]
      if (value === undefined) throw new TypeError(`metric ${this.name}: label ${name} is missing`)
      // Build the series key with NUL as the separator, because no realistic label value contains NUL.
      key += `${value}\0`
    }
    return this.#series.get(key) ?? this.#newSeries(key, labels)
  }

  #newSeries(key: string, labels: Readonly<Record<string, string>>): S {
    const unknown = Object.keys(labels).find((name) => !this.labelNames.includes(name))
    if (unknown !== undefined) throw new TypeError(`metric ${this.name}: unknown label ${unknown}`)
    const series = this.makeSeries(this.labelNames.map((name) => labels[name]!))
    this.#series.set(key, series)
    return series
  }

  /** Returns the series that have been updated at least once, sorted by label values. */
  series(): S[] {
    return [...this.#series.entries()]
      .filter(([, series]) => series.touched)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, series]) => series)
  }

  toText(): string {
    const series = this.series()
    if (series.length === 0) return ''
    let text = `# HELP ${this.name} [${this.stability}] ${escapeHelp(this.help)}\n# TYPE ${this.name} ${this.type}\n`
    for (const one of series) text += this.seriesText(one)
    return text
  }

  protected labelsText(series: S, extra?: readonly [name: string, value: string]): string {
    return formatLabels(this.labelNames, series.labelValues, extra)
  }

  protected abstract makeSeries(labelValues: readonly string[]): S
  protected abstract seriesText(series: S): string
}

/** One series of a counter. */
export class CounterSeries implements Series {
  readonly labelValues: readonly string[]
  touched = false
  #value = 0

  constructor(labelValues: readonly string[]) {
    this.labelValues = labelValues
  }

  get value(): number {
    return this.#value
  }

  inc(by: number = 1): void {
    if (!(by >= 0)) throw new TypeError(`a counter increment must be 0 or more, got ${by}`)
    this.#value += by
    this.touched = true
  }
}

/** A metric whose values only increase. */
export class Counter extends Metric<CounterSeries> {
  readonly type = 'counter'

  protected makeSeries(labelValues: readonly string[]): CounterSeries {
    return new CounterSeries(labelValues)
  }

  protected seriesText(series: CounterSeries): string {
    return `${this.name}${this.labelsText(series)} ${formatFloat(series.value)}\n`
  }
}

/** One series of a gauge. */
export class GaugeSeries implements Series {
  readonly labelValues: readonly string[]
  touched = false
  #value = 0

  constructor(labelValues: readonly string[]) {
    this.labelValues = labelValues
  }

  get value(): number {
    return this.#value
  }

  set(value: number): void {
    this.#value = value
    this.touched = true
  }

  add(by: number): void {
    this.set(this.#value + by)
  }
}

/** A metric whose values can increase and decrease. */
export class Gauge extends Metric<GaugeSeries> {
  readonly type = 'gauge'

  protected makeSeries(labelValues: readonly string[]): GaugeSeries {
    return new GaugeSeries(labelValues)
  }

  protected seriesText(series: GaugeSeries): string {
    return `${this.name}${this.labelsText(series)} ${formatFloat(series.value)}\n`
  }
}

/** One series of a histogram. */
export class HistogramSeries implements Series {
  readonly labelValues: readonly string[]
  readonly #bounds: readonly number[]
  readonly #counts: number[]
  touched = false
  #sum = 0
  #count = 0

  constructor(labelValues: readonly string[], bounds: readonly number[]) {
    this.labelValues = labelValues
    this.#bounds = bounds
    this.#counts = bounds.map(() => 0)
  }

  get sum(): number {
    return this.#sum
  }

  get count(): number {
    return this.#count
  }

  /** Records `times` observations of `value`. */
  observe(value: number, times: number = 1): void {
    this.touched = true
    this.#sum += value * times
    this.#count += times
    for (let i = 0; i < this.#bounds.length; i++) {
      if (value <= this.#bounds[i]!) {
        this.#counts[i]! += times
        return
      }
    }
  }

  /**
   * Returns each bucket's upper bound, with the number of observations at or below that bound. The last bound is
   * `Infinity`.
   */
  cumulative(): { readonly bound: number; readonly count: number }[] {
    let sum = 0
    const out = this.#bounds.map((bound, i) => ({ bound, count: (sum += this.#counts[i]!) }))
    return [...out, { bound: Infinity, count: this.#count }]
  }
}

/** A metric that counts observations in buckets. */
export class Histogram extends Metric<HistogramSeries> {
  readonly type = 'histogram'
  readonly #bounds: readonly number[]

  constructor(options: HistogramOptions) {
    super(options)
    this.#bounds = options.buckets
  }

  protected makeSeries(labelValues: readonly string[]): HistogramSeries {
    return new HistogramSeries(labelValues, this.#bounds)
  }

  protected seriesText(series: HistogramSeries): string {
    let text = ''
    for (const { bound, count } of series.cumulative()) {
      text += `${this.name}_bucket${this.labelsText(series, ['le', formatFloat(bound)])} ${count}\n`
    }
    const labels = this.labelsText(series)
    return `${text}${this.name}_sum${labels} ${formatFloat(series.sum)}\n${this.name}_count${labels} ${series.count}\n`
  }
}
