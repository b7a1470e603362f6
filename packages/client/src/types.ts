export type * from './api/types/objects.generated.ts'
export type { ContainerMetrics, NodeMetrics, PodMetrics } from './api/types/metrics.ts'
