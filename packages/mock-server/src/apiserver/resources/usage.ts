import { Quantity } from '../../lib/go/quantity.ts'

export const METRICS_GROUP = 'metrics.k8s.io'
export const METRICS_VERSION = 'v1beta1'

/** The CPU and memory usage of a container or node, as Kubernetes quantities. */
export type Usage = Readonly<Record<'cpu' | 'memory', string>>

/**
 * Returns the key of the annotation that sets a container's simulated CPU and memory usage. Without an argument, returns
 * the key for a node.
 */
export function usageAnnotation(container: string = 'node'): string {
  return `usage.freshread.dev/${container}`
}

/** Parses the value of a usage annotation, such as `cpu=250m,memory=64Mi`. */
export function parseUsage(text: string): Partial<Usage> {
  const entries = text.split(',').filter((entry) => entry.trim() !== '')
  return Object.fromEntries(
    entries.map((entry) => {
      const [, name, value] = /^\s*(cpu|memory)=([^\s-]\S*)\s*$/.exec(entry) ?? []
      const quantity = value === undefined ? undefined : Quantity.tryParse(value)
      if (quantity !== undefined) return [name, quantity.toString()]
      throw new TypeError(`Invalid usage "${entry}": expected a quantity such as cpu=250m or memory=64Mi`)
    }),
  )
}

export function totalUsage(parts: readonly Usage[]): Usage {
  const total = (name: keyof Usage, zero: Quantity): string =>
    parts.reduce((sum, part) => sum.add(Quantity.parse(part[name])), zero).toString()
  return { cpu: total('cpu', Quantity.zero()), memory: total('memory', Quantity.zero('BinarySI')) }
}
