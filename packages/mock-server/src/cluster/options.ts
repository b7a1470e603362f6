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
  /** Overrides or extends the default: `{ cpu: '64', memory: '256Gi', 'ephemeral-storage': '1Ti', pods: '1000' }`. */
  readonly capacity?: Readonly<Record<string, string | number>>
}

/** Options of the simulated cluster. */
export interface ClusterOptions {
  /** The number of nodes, or a description of each. Default 1. */
  readonly nodes?: number | readonly NodeOptions[]
  /** The functions that containers run, by image name. Other images need no set-up. */
  readonly images?: Images
  /** Subjects the cluster's requests after start-up to the journal, audit log and faults. Default false. */
  readonly visibleTraffic?: boolean
  /** The PEM certificates in `kube-root-ca.crt`. Default: the CA of a server with TLS, else a placeholder. */
  readonly rootCA?: string
}

/** Upstream's limit. */
export const MAX_NODES = 5000

export function nodeName({ name }: NodeOptions, index: number): string {
  return name ?? `node-${index + 1}`
}
