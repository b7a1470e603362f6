import type { Cluster, PodFilter } from '../../cluster/cluster.ts'
import type { Arguments } from './arguments.ts'

const NUMBERS = ['timeoutMs', 'exitCode']

/**
 * The control routes that call the methods of `kube.cluster`. Options are passed on unchecked, because each method
 * validates its own.
 */
export const clusterRoutes: Readonly<Record<string, (cluster: Cluster, given: Arguments) => Promise<void>>> = {
  settled: (cluster, given) => cluster.settled(optionsOf(given)),
  crashContainer: (cluster, given) => cluster.crashContainer(nameOf(given), optionsOf(given)),
  holdPods: (cluster, given) => cluster.holdPods(given.filter() as PodFilter),
  releasePods: (cluster, given) => cluster.releasePods(given.filter() as PodFilter),
  failNode: (cluster, given) => cluster.failNode(nameOf(given)),
  recoverNode: (cluster, given) => cluster.recoverNode(nameOf(given)),
  setPodUsage: (cluster, given) => cluster.setPodUsage(nameOf(given), optionsOf(given)),
  setNodeUsage: (cluster, given) => cluster.setNodeUsage(nameOf(given), optionsOf(given)),
}

function nameOf(given: Arguments): string {
  const name = given.text('name')
  if (name === undefined) throw new TypeError('name is missing; pass the name of the pod or node')
  return name
}

function optionsOf(given: Arguments): object {
  const names = Object.keys(given.filter('name'))
  return Object.fromEntries(names.map((name) => [name, optionOf(given, name)]))
}

function optionOf(given: Arguments, name: string): unknown {
  if (name === 'skipDelays') return given.flag(name)
  return NUMBERS.includes(name) ? given.integer(name) : given.text(name)
}
