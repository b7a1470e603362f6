import type { TableColumn } from '../../resources/resource.ts'
import { METRICS_GROUP, METRICS_VERSION, totalUsage } from '../../resources/usage.ts'
import type { KindRecord } from '../kind.ts'
import { nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'

const columns: readonly TableColumn[] = [
  { name: 'Name', type: 'string', format: 'name', priority: 0 },
  { name: 'cpu', type: 'string', format: 'quantity', priority: 0 },
  { name: 'memory', type: 'string', format: 'quantity', priority: 0 },
  { name: 'Window', type: 'string', format: 'duration', priority: 0 },
]

/** NodeMetrics and PodMetrics, which the mock serves only when it simulates a cluster. They are computed, not stored. */
export const metricsKinds: readonly KindRecord[] = [
  metricsKind('nodes', 'NodeMetrics'),
  metricsKind('pods', 'PodMetrics'),
]

function metricsKind(resource: string, kind: string): KindRecord {
  const namespaced = resource === 'pods'
  const resources = [{ name: resource, singularName: '', namespaced, kind, verbs: ['get', 'list'] }]
  const cells = (metrics: View): string[] => {
    const parts = namespaced ? metrics.at('containers').list() : [metrics]
    const { cpu, memory } = totalUsage(
      parts.map((part) => ({ cpu: part.at('usage', 'cpu').string(), memory: part.at('usage', 'memory').string() })),
    )
    return [nameOf(metrics), cpu, memory, metrics.at('window').string()]
  }
  return {
    group: METRICS_GROUP,
    resource,
    storagePrefix: `/${METRICS_GROUP}/${resource}`,
    facts: { version: METRICS_VERSION, resources, schema: undefined, columns },
    table: { cells },
  }
}
