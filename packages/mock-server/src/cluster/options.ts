import type { Images } from './kubelet/container-api.ts'

/** A node of the simulated cluster. */
export interface NodeOptions {
  /** Default `node-1`, `node-2` and so on. */
  readonly name?: string
  readonly labels?: Readonly<Record<string, string>>
  readonly taints?: readonly {
    readonly key: string
    readonly value?: string
    readonly effect: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute'
  }[]
  /**
   * Overrides or extends the default: `{ cpu: '64', memory: '256Gi', 'ephemeral-storage': '1Ti', pods: '1000' }`.
   *
   * A later change to the node's `status.capacity`, such as an added GPU, also applies to `allocatable` unless you have
   * set that amount.
   */
  readonly capacity?: Readonly<Record<string, string | number>>
}

/** Milliseconds on the server's clock: a fixed number, or a range to draw from. */
export type Delay = number | readonly [min: number, max: number]

/**
 * Changes to the `'realistic'` delays.
 *
 * @example
 * ```ts
 * createKubeServer({ cluster: { delays: { seed: 7, start: [1000, 3000] } } })
 * ```
 */
export interface ClusterDelays {
  /** The same seed draws the same sequence of delays. Default 1. */
  readonly seed?: number
  /** Before each reconcile of a built-in controller. Default `[20, 60]`. */
  readonly controllers?: Delay
  /** Before each attempt to schedule a pod. Default `[20, 60]`. */
  readonly scheduling?: Delay
  /** How long a pod is in ContainerCreating. Default `[200, 500]`. */
  readonly start?: Delay
  /** Before the kubelet begins to stop a deleted pod. Default `[100, 300]`. */
  readonly termination?: Delay
}

/** Options of the simulated cluster. */
export interface ClusterOptions {
  /**
   * The number of nodes, or a description of each. Default 1.
   *
   * Among the nodes that fit a pod, the scheduler prefers, in order: no `PreferNoSchedule` taint, preferred node
   * affinity, the fewest pods of the same owner, and the fewest pods. Ties go to the first node.
   */
  readonly nodes?: number | readonly NodeOptions[]
  /** The functions that containers run, by image name. Other images need no set-up. */
  readonly images?: Images
  /**
   * How the cluster treats programs that it cannot run. Default `'guess'`.
   *
   * - `'guess'` assumes that an unknown command or probe works, and warns once.
   * - `'strict'` makes it fail.
   * - `'chart'` skips commands, probes and hooks, so that `helm install --wait` finishes: init containers and Jobs
   *   succeed, other containers become ready, and LoadBalancers get an address.
   */
  readonly mode?: 'guess' | 'strict' | 'chart'
  /**
   * Controllers create no pods beyond this total. Default: one per 10 kB of heap, with a warning at one per 60 kB.
   *
   * Finished pods count too. At the limit, controllers warn and report `FailedCreate`, as for a quota. A workload that
   * alone exceeds it is stopped early, at about 500 pods. Pods that you create directly are never refused. `Infinity`
   * removes the limit.
   */
  readonly maxPods?: number
  /** Makes the cluster take time, so that code that forgets to wait or to retry fails. Default: no delays. */
  readonly delays?: 'realistic' | ClusterDelays
  /** Subjects the cluster's requests after start-up to the journal, audit log and faults. Default false. */
  readonly visibleTraffic?: boolean
  /**
   * The PEM certificates in `kube-root-ca.crt` and token Secrets. Default: the CA of a server with TLS, else a
   * placeholder.
   */
  readonly rootCA?: string
}

export const CLUSTER_MODES: readonly NonNullable<ClusterOptions['mode']>[] = ['guess', 'strict', 'chart']

/** Upstream's limit. */
export const MAX_NODES = 5000

export function nodeName({ name }: NodeOptions, index: number): string {
  return name ?? `node-${index + 1}`
}
