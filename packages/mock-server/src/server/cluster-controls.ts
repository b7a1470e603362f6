import { checkOptionNames } from '@freshread/core/apiserver'
import type { Cluster } from '../cluster/cluster.ts'
import {
  CRASH_NAMES,
  POD_FILTER_NAMES,
  POD_USAGE_NAMES,
  SETTLED_NAMES,
  USAGE_NAMES,
} from '../control/cluster-options.ts'
import { checkNoOptions } from '../control/option-checks.ts'
import type { ClusterHost } from './cluster-host.ts'

const ONLY_NAME = "pass only the node's name"

/**
 * Builds `kube.cluster`. Each method looks up the simulated components, such as the kubelet, on every call, because a
 * reset replaces them.
 */
export function clusterControls(host: ClusterHost): Cluster {
  return {
    async settled(options) {
      checkOptionNames('settled', options, SETTLED_NAMES)
      return host.settled(options)
    },
    async registerImage(name, image, extra?: unknown) {
      checkNoOptions('registerImage', extra, 'pass one object, such as { run, env }')
      return host.registerImage(name, image)
    },
    async crashContainer(pod, options) {
      checkOptionNames('crashContainer', options, CRASH_NAMES)
      return (await host.handles()).kubelet.crashContainer(pod, options)
    },
    async holdPods(filter = {}) {
      checkOptionNames('holdPods', filter, POD_FILTER_NAMES)
      return (await host.handles()).kubelet.setHeld(filter, true)
    },
    async releasePods(filter = {}) {
      checkOptionNames('releasePods', filter, POD_FILTER_NAMES)
      return (await host.handles()).kubelet.setHeld(filter, false)
    },
    async failNode(name, extra?: unknown) {
      checkNoOptions('failNode', extra, ONLY_NAME)
      return (await host.handles()).nodes.setReachable(name, false)
    },
    async recoverNode(name, extra?: unknown) {
      checkNoOptions('recoverNode', extra, ONLY_NAME)
      return (await host.handles()).nodes.setReachable(name, true)
    },
    async setPodUsage(name, usage) {
      checkOptionNames('setPodUsage', usage, POD_USAGE_NAMES)
      return (await host.handles()).usage.setPodUsage(name, usage)
    },
    async setNodeUsage(name, usage) {
      checkOptionNames('setNodeUsage', usage, USAGE_NAMES)
      return (await host.handles()).usage.setNodeUsage(name, usage)
    },
  }
}
