import type { Cluster } from '../../cluster/cluster.ts'
import { CRASH_NAMES, POD_FILTER_NAMES, POD_USAGE_NAMES, SETTLED_ROUTE_NAMES, USAGE_NAMES } from '../cluster-options.ts'
import type { Arguments } from './arguments.ts'

const NUMBERS = ['timeoutMs', 'exitCode']

type Run = (cluster: Cluster, given: Arguments) => Promise<void>
type Route = readonly [names: object, run: Run]

/** The control routes that call the methods of `kube.cluster`, each with the names of its arguments. */
export const clusterRoutes: Readonly<Record<string, Route>> = {
  settled: [SETTLED_ROUTE_NAMES, (cluster, given) => cluster.settled(optionsOf(given))],
  holdPods: [POD_FILTER_NAMES, (cluster, given) => cluster.holdPods(given.all)],
  releasePods: [POD_FILTER_NAMES, (cluster, given) => cluster.releasePods(given.all)],
  crashContainer: withName(CRASH_NAMES, (cluster, name, options) => cluster.crashContainer(name, options)),
  failNode: withName({}, (cluster, name) => cluster.failNode(name)),
  recoverNode: withName({}, (cluster, name) => cluster.recoverNode(name)),
  setPodUsage: withName(POD_USAGE_NAMES, (cluster, name, usage) => cluster.setPodUsage(name, usage)),
  setNodeUsage: withName(USAGE_NAMES, (cluster, name, usage) => cluster.setNodeUsage(name, usage)),
}

/** A route that needs the name of a pod or node. */
function withName(names: object, call: (cluster: Cluster, name: string, options: object) => Promise<void>): Route {
  return [{ name: true, ...names }, (cluster, given) => call(cluster, nameOf(given), optionsOf(given))]
}

function nameOf(given: Arguments): string {
  const name = given.text('name')
  if (name === undefined) throw new TypeError('name is missing; pass the name of the pod or node')
  return name
}

function optionsOf(given: Arguments): object {
  const names = Object.keys(given.all).filter((name) => name !== 'name')
  return Object.fromEntries(names.map((name) => [name, optionOf(given, name)]))
}

function optionOf(given: Arguments, name: string): unknown {
  if (name === 'skipDelays') return given.flag(name)
  return NUMBERS.includes(name) ? given.integer(name) : given.text(name)
}
