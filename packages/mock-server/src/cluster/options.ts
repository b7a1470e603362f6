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
}
