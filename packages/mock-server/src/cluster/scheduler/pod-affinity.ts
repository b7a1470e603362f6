import type { Node, Pod, PodAffinityTerm as Term } from '../framework/objects.ts'
import { matchesSelector } from '../../apiserver/resources/label-selector.ts'
import { resolvable, unresolvable, type ClusterState, type Filter } from './filter.ts'

/** Counts pods by topology domain. A domain is the set of nodes that have the same value for a label. */
class DomainCounts {
  readonly #byLabel = new Map<string, Map<string | undefined, number>>()

  get isEmpty(): boolean {
    return this.#byLabel.size === 0
  }

  add(label: string, node: Node | undefined): void {
    const value = node?.metadata.labels?.[label]
    if (value === undefined) return
    const counts = this.#byLabel.get(label) ?? new Map<string | undefined, number>()
    this.#byLabel.set(label, counts.set(value, (counts.get(value) ?? 0) + 1))
  }

  countFor({ metadata }: Node): number {
    let sum = 0
    for (const [label, counts] of this.#byLabel) sum += counts.get(metadata.labels?.[label]) ?? 0
    return sum
  }
}

function requiredTerms({ spec }: Pod, type: 'podAffinity' | 'podAntiAffinity'): Term[] {
  return spec.affinity?.[type]?.requiredDuringSchedulingIgnoredDuringExecution ?? []
}

/** Whether an affinity term of the pod `owner` selects another pod. */
function selects(term: Term, owner: Pod, { metadata }: Pod, state: ClusterState): boolean {
  const { labelSelector, namespaceSelector, namespaces = namespaceSelector ? [] : [owner.metadata.namespace!] } = term
  const { namespace = '', labels } = metadata
  if (!matchesSelector(labelSelector, labels)) return false
  return (
    namespaces.includes(namespace) ||
    matchesSelector(namespaceSelector, state.namespaces.get(namespace)?.metadata.labels)
  )
}

/** For each topology domain, counts the scheduled pods that match all of `terms`. */
function countSelected(terms: readonly Term[], topologyKey: string, owner: Pod, state: ClusterState): DomainCounts {
  const counts = new DomainCounts()
  for (const { pod, nodeName } of state.placements.all()) {
    if (terms.every((term) => selects(term, owner, pod, state))) counts.add(topologyKey, state.nodes.get(nodeName))
  }
  return counts
}

export function podAffinityFilter(pod: Pod, state: ClusterState): Filter | undefined {
  const terms = requiredTerms(pod, 'podAffinity')
  if (terms.length === 0) return undefined
  const counts = terms.map(({ topologyKey }) => countSelected(terms, topologyKey, pod, state))
  // Replicas with affinity to each other need an exception, or the first one could never be scheduled. If the affinity
  // terms match this pod but no scheduled pod, accept any node that has the topology labels.
  const isFirst = counts.every(({ isEmpty }) => isEmpty) && terms.every((term) => selects(term, pod, pod, state))
  return (node) => {
    const fits = isFirst
      ? terms.every(({ topologyKey }) => node.metadata.labels?.[topologyKey] !== undefined)
      : counts.every((count) => count.countFor(node) > 0)
    return fits ? undefined : unresolvable("node(s) didn't match pod affinity rules")
  }
}

export function podAntiAffinityFilter(pod: Pod, state: ClusterState): Filter {
  const avoided = requiredTerms(pod, 'podAntiAffinity').map((term) =>
    countSelected([term], term.topologyKey, pod, state),
  )
  const existingAntiAffinity = new DomainCounts()
  for (const other of state.placements.withAntiAffinity) {
    for (const term of requiredTerms(other.pod, 'podAntiAffinity')) {
      if (selects(term, other.pod, pod, state))
        existingAntiAffinity.add(term.topologyKey, state.nodes.get(other.nodeName))
    }
  }
  return (node) => {
    if (avoided.some((count) => count.countFor(node) > 0))
      return resolvable("node(s) didn't match pod anti-affinity rules")
    return existingAntiAffinity.countFor(node) > 0
      ? resolvable("node(s) didn't satisfy existing pods anti-affinity rules")
      : undefined
  }
}
