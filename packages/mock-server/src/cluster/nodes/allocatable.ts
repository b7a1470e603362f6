import { deepEqual } from '@freshread/core/apiserver'
import type { ClusterContext } from '../framework/component.ts'
import { keyOf } from '../framework/objects.ts'
import { readyStatus } from './node-taints.ts'

type Amounts = Readonly<Record<string, string>>

/** Copies changes of a node's `capacity` to `allocatable`, except for allocatable amounts that a test has overridden. */
export function allocatableController(context: ClusterContext): void {
  const appliedCapacity = new Map<string, Amounts>()
  context.controller({
    name: 'node-allocatable',
    for: context.informer('nodes'),
    reconcileMissing: async (key) => void appliedCapacity.delete(key),
    async reconcile(node) {
      const key = keyOf(node)
      if (readyStatus(node) !== 'True') return
      const { capacity = {}, allocatable: current = {} } = node.status
      const allocatable = followCapacity(current, appliedCapacity.get(key) ?? {}, capacity)
      if (!deepEqual(allocatable, current)) {
        await context.api('nodes').status.update({ ...node, status: { ...node.status, allocatable } })
      }
      appliedCapacity.set(key, capacity)
    },
  })
}

function followCapacity(allocatable: Amounts, before: Amounts, capacity: Amounts): Amounts {
  const entries = Object.keys({ ...allocatable, ...capacity }).flatMap((name) => {
    const amount = allocatable[name] === before[name] ? capacity[name] : allocatable[name]
    return amount === undefined ? [] : [[name, amount] as const]
  })
  return Object.fromEntries(entries)
}
