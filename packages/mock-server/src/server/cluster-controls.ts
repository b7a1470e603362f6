import type { Cluster } from '../cluster/cluster.ts'
import type { ClusterHost } from './cluster-host.ts'

/** Builds `kube.cluster`. Each call looks up the current components, because a reset replaces them. */
export function clusterControls(host: ClusterHost): Cluster {
  return {
    settled: (options) => host.settled(options),
    failNode: async (name) => (await host.handles()).nodes.setReachable(name, false),
    recoverNode: async (name) => (await host.handles()).nodes.setReachable(name, true),
  }
}
