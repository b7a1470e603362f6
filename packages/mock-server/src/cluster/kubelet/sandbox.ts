import type { EventRecorder } from '@freshread/client'
import type { Delays } from '../delays.ts'
import type { ClusterContext } from '../framework/component.ts'
import type { Node, Pod } from '../framework/objects.ts'
import type { Warnings } from '../warnings.ts'
import type { ImageRegistry } from './images.ts'
import type { PodHolds } from './pod-holds.ts'
import type { PodReferences } from './pod-references.ts'
import type { Ports } from './runtime/ports.ts'
import type { Volume } from './runtime/volume.ts'

/** The state that the pods of one node share. */
export interface NodeState {
  readonly events: EventRecorder
  readonly pulledImages: Set<string>
  /** The node's in-memory file system, which stores the files of `hostPath` volumes. */
  readonly disk: Volume
}

/** The state that the containers of one pod share. */
export interface Sandbox extends NodeState {
  readonly context: ClusterContext
  readonly images: ImageRegistry
  readonly delays: Delays
  readonly warnings: Warnings
  readonly holds: PodHolds
  /** The contents of persistent volumes, by volume name. */
  readonly persistentVolumes: Map<string, Volume>
  /** The latest version of the pod that the kubelet has seen. */
  pod: Pod
  readonly namespace: string
  readonly node: Node
  readonly hostIP: string
  readonly podIP: string
  readonly references: PodReferences
  readonly ports: Ports
  /** Syncs the pod again, after `afterMs` or as soon as possible. */
  readonly requestSync: (afterMs?: number) => void
}

/** Formats a pod as `name_namespace(uid)`, as in the kubelet's messages. */
export function formatPod({ metadata }: Pod): string {
  return `${metadata.name}_${metadata.namespace}(${metadata.uid})`
}
