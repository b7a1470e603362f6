import type { Pod } from '../framework/objects.ts'
import { addAmounts, podRequests, type Amounts } from './requests.ts'

export interface Placement {
  readonly pod: Pod
  readonly nodeName: string
  readonly requests: Amounts
}

interface NodeUsage {
  readonly pods: Set<Pod>
  readonly requested: Amounts
  /** The number of pods on the node for each controlling owner, such as a ReplicaSet, keyed by the owner's uid. */
  readonly replicas: Map<string, number>
}

const newUsage = (): NodeUsage => ({ pods: new Set(), requested: new Map(), replicas: new Map() })
const UNUSED = newUsage()

export function controllerUid({ metadata }: Pod): string {
  return metadata.ownerReferences?.find(({ controller }) => controller)?.uid ?? ''
}

/** Tracks the pods on each node and their total requests, including pods whose binding the informer has not seen yet. */
export class Placements {
  readonly withAntiAffinity: Set<Placement> = new Set()
  readonly #byUid = new Map<string, Placement>()
  readonly #byNode = new Map<string, NodeUsage>()

  all(): Iterable<Placement> {
    return this.#byUid.values()
  }

  has(pod: Pod): boolean {
    return this.#byUid.has(pod.metadata.uid)
  }

  on(nodeName: string): NodeUsage {
    return this.#byNode.get(nodeName) ?? UNUSED
  }

  set(pod: Pod, nodeName: string): void {
    this.delete(pod)
    const placement = { pod, nodeName, requests: podRequests(pod.spec) }
    this.#byUid.set(pod.metadata.uid, placement)
    if (pod.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution)
      this.withAntiAffinity.add(placement)
    if (!this.#byNode.has(nodeName)) this.#byNode.set(nodeName, newUsage())
    this.on(nodeName).pods.add(pod)
    this.#count(placement, 1)
  }

  /** Removes the pod, and returns whether it was on a node. */
  delete({ metadata }: Pod): boolean {
    const placement = this.#byUid.get(metadata.uid)
    if (!placement) return false
    this.#byUid.delete(metadata.uid)
    this.withAntiAffinity.delete(placement)
    this.#count(placement, -1)
    const { pods } = this.on(placement.nodeName)
    pods.delete(placement.pod)
    if (pods.size === 0) this.#byNode.delete(placement.nodeName)
    return true
  }

  #count({ pod, nodeName, requests }: Placement, sign: 1 | -1): void {
    const { requested, replicas } = this.on(nodeName)
    addAmounts(requested, requests, sign)
    const owner = controllerUid(pod)
    const count = (replicas.get(owner) ?? 0) + sign
    if (count > 0) replicas.set(owner, count)
    else replicas.delete(owner)
  }
}
