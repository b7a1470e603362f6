import { LabelSelector } from '@freshread/core'
import { goJSON, messageOf } from '@freshread/core/apiserver'
import type { PodFilter } from '../cluster.ts'
import type { Pod } from '../framework/objects.ts'

/**
 * Decides which pods stay in ContainerCreating. Each `holdPods()` or `releasePods()` call adds a rule, and the last
 * rule that matches a pod applies.
 */
export class PodHolds {
  readonly #rules: { readonly matches: (pod: Pod) => boolean; readonly isHeld: boolean }[] = []

  set(filter: PodFilter, isHeld: boolean): void {
    try {
      this.#rules.push({ matches: compileFilter(filter), isHeld })
    } catch (cause) {
      throw new TypeError(`Invalid pod filter ${goJSON(filter)}: ${messageOf(cause)}`, { cause })
    }
  }

  isHeld(pod: Pod): boolean {
    return this.#rules.findLast(({ matches }) => matches(pod))?.isHeld ?? false
  }
}

function compileFilter(filter: PodFilter): (pod: Pod) => boolean {
  for (const [field, value] of Object.entries(filter)) {
    if (value !== undefined && typeof value !== 'string') throw new TypeError(`${field} must be a string`)
  }
  const { name, namespace, labelSelector = '' } = filter
  const selector = LabelSelector.parse(labelSelector)
  return ({ metadata }) =>
    (name === undefined || name === metadata.name) &&
    (namespace === undefined || namespace === metadata.namespace) &&
    selector.matches(metadata.labels)
}
