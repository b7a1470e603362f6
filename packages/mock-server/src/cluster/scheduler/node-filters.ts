import type { Container, Node, Pod } from '../framework/objects.ts'
import { resolvable, unresolvable, type Filter } from './filter.ts'
import type { Placements } from './placements.ts'
import { findToleration, matchesNodeAffinity, untoleratedTaint } from './predicates.ts'
import { parseAmounts, podRequests, type Amounts } from './requests.ts'

type Port = NonNullable<Container['ports']>[number]

const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }
const ANY_ADDRESS = '0.0.0.0'

/** Checks cordons, taints, the node selector and node affinity. */
export function nodeFilter({ spec }: Pod): Filter {
  return (node) => {
    if (node.spec.unschedulable && !findToleration(spec, CORDON)) return unresolvable('node(s) were unschedulable')
    if (untoleratedTaint(spec, node)) return unresolvable('node(s) had untolerated taint(s)')
    return matchesNodeAffinity(spec, node)
      ? undefined
      : unresolvable("node(s) didn't match Pod's node affinity/selector")
  }
}

export function hostPortFilter(pod: Pod, placements: Placements): Filter | undefined {
  const wanted = hostPorts(pod)
  if (wanted.length === 0) return undefined
  return ({ metadata }) => {
    const used = [...placements.on(metadata.name).pods].flatMap(hostPorts)
    const isTaken = used.some((port) => wanted.some((other) => conflicts(port, other)))
    return isTaken ? resolvable("node(s) didn't have free ports for the requested pod ports") : undefined
  }
}

function hostPorts({ spec }: Pod): Port[] {
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? []
  return [...sidecars, ...spec.containers].flatMap(({ ports = [] }) => ports.filter(({ hostPort }) => hostPort))
}

function conflicts(a: Port, b: Port): boolean {
  const overlaps = a.hostIP === b.hostIP || [a, b].some(({ hostIP = ANY_ADDRESS }) => hostIP === ANY_ADDRESS)
  return overlaps && a.hostPort === b.hostPort && a.protocol === b.protocol
}

export function resourceFilter(pod: Pod, placements: Placements): Filter {
  const requests = [...podRequests(pod.spec)].filter(([, amount]) => amount > 0)
  return (node) => {
    const allocatable = allocatableOf(node)
    const { requested } = placements.on(node.metadata.name)
    const lacking = requests.filter(
      ([name, amount]) => amount + (requested.get(name) ?? 0) > (allocatable.get(name) ?? 0),
    )
    if (lacking.length === 0) return undefined
    return {
      reasons: lacking.map(([name]) => (name === 'pods' ? 'Too many pods' : `Insufficient ${name}`)),
      isResolvable: lacking.every(([name, amount]) => name === 'pods' || amount <= (allocatable.get(name) ?? 0)),
    }
  }
}

const parsedAllocatable = new WeakMap<Node, Amounts>()

function allocatableOf(node: Node): Amounts {
  return parsedAllocatable.getOrInsertComputed(node, () => parseAmounts(node.status.allocatable))
}
