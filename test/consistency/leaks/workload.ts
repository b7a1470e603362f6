import type { KubeServerOptions } from '@freshread/mock-server'

export interface Context {
  /** Of a mock server in another process, whose memory does not count. */
  readonly kubeconfig: string
  readonly url: string
  /** Never aborts, like the shutdown signal of a program that runs for months. */
  readonly signal: AbortSignal
}

export type Operation = (index: number) => Promise<unknown>

/** Repeats one operation on long-lived objects. */
export interface Workload {
  /** N. It must be large enough to fill every bounded cache that the operation uses. */
  readonly operations: number
  /** The allowed growth between N and 3N, if a bounded cache makes the size vary. */
  readonly maxGrowthBytes?: number
  /** The allowed growth between the first operation and 3N. */
  readonly maxRetainedBytes?: number
  readonly server?: KubeServerOptions & { readonly tls?: boolean }
  start(context: Context): Operation | Promise<Operation>
}

export interface Sample {
  readonly bytes: number
  readonly sockets: number
  readonly timers: number
}

export interface Samples {
  readonly firstBytes: number
  readonly afterN: Sample
  readonly after3N: Sample
}

export const MB = 1_000_000
