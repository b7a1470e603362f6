// The kinds of metrics.k8s.io. They are not generated, because metrics-server serves them instead of the API server.
import type { ObjectMeta } from './objects.generated.ts'

/** Quantities, such as `{ cpu: '1203442n', memory: '9840Ki' }`. The memory is the working set. */
type Usage = { cpu: string; memory: string; [resource: string]: string }

/** The resource usage of a node. */
export type NodeMetrics = {
  apiVersion?: string
  kind?: string
  metadata?: ObjectMeta
  /** The end of the measured interval. */
  timestamp?: string
  /** The length of the measured interval, such as `20.043s`. */
  window?: string
  usage?: Usage
}

/** The resource usage of a pod's containers. */
export type PodMetrics = {
  apiVersion?: string
  kind?: string
  metadata?: ObjectMeta
  /** The end of the measured interval. */
  timestamp?: string
  /** The length of the measured interval, such as `20.043s`. */
  window?: string
  containers?: ContainerMetrics[]
}

/** The resource usage of one container. */
export type ContainerMetrics = {
  name: string
  usage: Usage
}

type ApiVersion = 'metrics.k8s.io/v1' | 'metrics.k8s.io/v1beta1'

export type MetricsKinds = Record<`${ApiVersion}/NodeMetrics`, NodeMetrics> &
  Record<`${ApiVersion}/PodMetrics`, PodMetrics>

export type MetricsResources = Record<`${ApiVersion}/nodes`, NodeMetrics> & Record<`${ApiVersion}/pods`, PodMetrics>
