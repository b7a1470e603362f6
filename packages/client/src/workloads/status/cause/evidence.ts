import type { Event, Pod, ReplicaSet } from '../../../api/types/objects.generated.ts'
import type { KubeObject } from '../../../protocol/kube-types.ts'
import { eventWithoutOutput, podWithoutOutput } from '../container-output.ts'

/** The objects that a search has read. A list is `undefined` if it was not needed, or has failed. */
export interface Evidence {
  /** A `failure` may lie in the past, as with an evicted pod. An `obstacle` blocks the object now. */
  readonly seeks: 'failure' | 'obstacle'
  /** The plural of the object's kind. */
  readonly resource: string
  readonly object: KubeObject
  readonly replicaSets?: readonly ReplicaSet[] | undefined
  readonly pods?: readonly Pod[] | undefined
  /** The last state of a Job's failed pods that have since been deleted. */
  readonly removedPods?: readonly Pod[] | undefined
  /** The Events of all these objects, and of the claims of a pod, in any order. */
  readonly events: readonly Event[]
  /** The resources whose list got a 403. */
  readonly forbidden?: ReadonlySet<string>
  readonly isIncomplete?: boolean
}

/** Removes the output of containers, hooks and probes, which can hold a password. */
export function withoutOutput(evidence: Evidence): Evidence {
  const { resource, object, pods, removedPods, events } = evidence
  return {
    ...evidence,
    object: resource === 'pods' ? podWithoutOutput(object as Pod) : object,
    pods: pods?.map(podWithoutOutput),
    removedPods: removedPods?.map(podWithoutOutput),
    events: events.map(eventWithoutOutput),
  }
}
