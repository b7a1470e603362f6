import type { MetricsStep } from './scenario.ts'

/** Metric values, keyed by the metric's name and sorted labels, such as `name{a="b"}`. */
export type Samples = Readonly<Record<string, number>>

/** Parses the Prometheus text format, and returns the samples that a step selects. */
export function readMetrics(text: string, { metrics, where = {} }: Pick<MetricsStep, 'metrics' | 'where'>): Samples {
  const samples: Record<string, number> = {}
  for (const line of text.split('\n')) {
    const sample = /^([a-zA-Z_:][\w:]*)(?:\{(.*)\})? (\S+)$/.exec(line)
    const name = sample?.[1]
    if (!sample || !name || !metrics.includes(name)) continue
    const labels = [...(sample[2] ?? '').matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)]
      .map(([, label, value]) => [label!, value!] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1))
    const byName = Object.fromEntries(labels)
    if (!Object.entries(where).every(([label, value]) => byName[label] === value)) continue
    samples[`${name}{${labels.map(([label, value]) => `${label}="${value}"`).join(',')}}`] = Number(sample[3])
  }
  return samples
}

/** Returns each sample's increase since `before`, omitting unchanged samples. */
export function growth(now: Samples, before: Samples): Samples {
  const grown = Object.entries(now).map(([name, value]) => [name, value - (before[name] ?? 0)] as const)
  return Object.fromEntries(grown.filter(([, by]) => by !== 0))
}
