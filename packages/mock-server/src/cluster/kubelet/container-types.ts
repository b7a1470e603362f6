import type { Pod } from '../framework/objects.ts'

export type ContainerStatus = NonNullable<Pod['status']['containerStatuses']>[number]
export type ContainerState = NonNullable<ContainerStatus['state']>
export type Waiting = NonNullable<ContainerState['waiting']>

/** A sidecar is an init container with `restartPolicy: Always`. */
export type ContainerRole = 'init' | 'sidecar' | 'app' | 'ephemeral'

/** The reason why a pod is stuck. Replicas with the same `reason` share one warning. */
export interface Obstacle {
  readonly reason?: string | undefined
  readonly message?: string | undefined
}

/** Records Events about one container. */
export interface ContainerEvents {
  normal(reason: string, message: string): void
  warning(reason: string, message: string): void
}
