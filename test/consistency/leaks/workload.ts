import type { KubeServerOptions } from '@freshread/mock-server'

export interface Context {
  /** The kubeconfig of a mock server that runs in another process, so that its memory is not measured. */
  readonly kubeconfig: string
  readonly url: string
  /** Never aborts, like the shutdown signal of a program that runs for months. */
  readonly signal: AbortSignal
}

export type Operation = (index: number) => Promise<unknown>

/** Repeats one operation on long-lived objects. */
export interface Workload {
  /** N, the number of operations before the first sample. It must fill every bounded cache that the operation uses. */
  readonly operations: number
  /** The allowed memory growth between N and 3N operations. Set it if a bounded cache makes the size vary. */
  readonly maxGrowthBytes?: number
  /** The allowed memory growth between the first operation and the last. */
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
