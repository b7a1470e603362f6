import { findCondition, isConditionTrue } from '@freshread/client'
import { isPodTerminal, type Pod } from '../../framework/objects.ts'
import { isDeleting } from './metadata.ts'

export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && !isDeleting(pod)
}

export function isPodTerminating(pod: Pod): boolean {
  return !isPodTerminal(pod) && isDeleting(pod)
}

export function isPodReady(pod: Pod): boolean {
  return isConditionTrue(pod, 'Ready')
}

function readySince(pod: Pod): number {
  return Date.parse(findCondition(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp)
}

/** Decides which pods are available at the time `now`, given `minReadySeconds`. */
export class Availability {
  readonly #now: number
  readonly #minReadyMs: number

  constructor(now: number, minReadySeconds = 0) {
    this.#now = now
    this.#minReadyMs = minReadySeconds * 1000
  }

  readonly isAvailable = (pod: Pod): boolean => this.#availableAt(pod) <= this.#now

  /** Returns the time at which the next ready pod becomes available, or `Infinity`. */
  nextChange(pods: readonly Pod[]): number {
    return pods.reduce((next, pod) => (this.isAvailable(pod) ? next : Math.min(next, this.#availableAt(pod))), Infinity)
  }

  #availableAt(pod: Pod): number {
    if (!isPodReady(pod)) return Infinity
    return this.#minReadyMs === 0 ? this.#now : readySince(pod) + this.#minReadyMs
  }
}

const PHASE_ORDER: readonly unknown[] = ['Pending', 'Unknown', 'Running']

/** Sorts pods in the order in which a scale-down deletes them, with unscheduled, pending and unready pods first. */
export function inDeletionOrder(pods: readonly Pod[]): Pod[] {
  const byNode = Map.groupBy(pods, ({ spec }) => spec.nodeName)
  const rankOf = (pod: Pod): number[] => [
    Number(Boolean(pod.spec.nodeName)),
    PHASE_ORDER.indexOf(pod.status.phase),
    Number(isPodReady(pod)),
    Number(pod.metadata.annotations?.['controller.kubernetes.io/pod-deletion-cost']) || 0,
    -byNode.get(pod.spec.nodeName)!.length,
    isPodReady(pod) ? -readySince(pod) : 0,
    -Math.max(0, ...(pod.status.containerStatuses ?? []).map(({ restartCount }) => restartCount)),
    -Date.parse(pod.metadata.creationTimestamp),
  ]
  // Creation timestamps have one-second precision, so pods can tie. Reverse the list before the stable sort, so that
  // the newest of the tied pods is deleted first.
  return pods
    .toReversed()
    .map((pod) => ({ pod, rank: rankOf(pod) }))
    .sort((a, b) => a.rank.reduce((order, value, i) => order || value - b.rank[i]!, 0))
    .map(({ pod }) => pod)
}
