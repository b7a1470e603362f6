import type { ReadonlyStore } from '@freshread/client'
import type { Namespace, Node, Pod } from '../framework/objects.ts'
import type { Placements } from './placements.ts'

/** The state that scheduling decisions read. */
export interface ClusterState {
  readonly nodes: ReadonlyStore<Node>
  readonly namespaces: ReadonlyStore<Namespace>
  readonly placements: Placements
}

/** Why a pod does not fit on a node. */
export interface Rejection {
  readonly reasons: readonly string[]
  /** Whether preempting other pods could make the pod fit. This affects only the `FailedScheduling` message. */
  readonly isResolvable: boolean
}

/** Checks whether one pod fits on a node. Returns `undefined` if it does. */
export type Filter = (node: Node) => Rejection | undefined

export const resolvable = (reason: string): Rejection => ({ reasons: [reason], isResolvable: true })
export const unresolvable = (reason: string): Rejection => ({ reasons: [reason], isResolvable: false })

/**
 * Builds upstream's `FitError` message from each node's rejection. This scheduler never preempts pods, so the message
 * always reports that preemption failed or is not allowed.
 */
export function unschedulableMessage(pod: Pod, rejections: readonly Rejection[]): string {
  const prefix = `0/${rejections.length} nodes are available:`
  const outcomes = rejections.map(({ isResolvable }) =>
    isResolvable ? 'No preemption victims found for incoming pod' : 'Preemption is not helpful for scheduling',
  )
  const preemption =
    pod.spec.preemptionPolicy === 'Never'
      ? 'not eligible due to preemptionPolicy=Never'
      : `${prefix} ${histogram(outcomes)}`
  return `${prefix} ${histogram(rejections.flatMap(({ reasons }) => reasons))}. preemption: ${preemption}.`
}

function histogram(reasons: readonly string[]): string {
  const counts = new Map<string, number>()
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1)
  return Array.from(counts, ([reason, count]) => `${count} ${reason}`)
    .toSorted()
    .join(', ')
}
