import type { Cluster } from '../cluster/cluster.ts'
import type { ClusterHost } from './cluster-host.ts'

/**
 * Builds `kube.cluster`. Each method looks up the simulated components, such as the kubelet, on every call, because a
 * reset replaces them.
 */
export function clusterControls(host: ClusterHost): Cluster {
  return {
    settled: (options) => host.settled(options),
    registerImage: (name, image) => host.registerImage(name, image),
    crashContainer: async (pod, options) => (await host.handles()).kubelet.crashContainer(pod, options),
    holdPods: async (filter = {}) => (await host.handles()).kubelet.setHeld(filter, true),
    releasePods: async (filter = {}) => (await host.handles()).kubelet.setHeld(filter, false),
    failNode: async (name) => (await host.handles()).nodes.setReachable(name, false),
    recoverNode: async (name) => (await host.handles()).nodes.setReachable(name, true),
    setPodUsage: async (name, usage) => (await host.handles()).usage.setPodUsage(name, usage),
    setNodeUsage: async (name, usage) => (await host.handles()).usage.setNodeUsage(name, usage),
  }
}
