/**
 * The types of the built-in Kubernetes kinds and of their fields.
 *
 * A `KubeClient` infers these types, so import one only to annotate your own code:
 *
 * ```ts
 * import type { Deployment, Pod } from '@freshread/client/types'
 * ```
 *
 * @see [Types](../../../docs/client/types.md)
 *
 * @module
 */

// Built-in kinds: generated from the Kubernetes OpenAPI schema.
export type * from './api/types/objects.generated.ts'

// Metrics: the objects of `metrics.k8s.io`.
export type { ContainerMetrics, NodeMetrics, PodMetrics } from './api/types/metrics.ts'
