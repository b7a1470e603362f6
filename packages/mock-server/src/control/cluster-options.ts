// The option names of the methods of `server.cluster`, which their control routes accept too.
import type { OptionNames } from '@freshread/core/apiserver'
import type { PodFilter, PodUsage, ResourceUsage, SettledOptions } from '../cluster/cluster.ts'
import type { CrashOptions } from '../cluster/kubelet/container-api.ts'

/** A control route cannot receive the option `controllers`. */
export const SETTLED_ROUTE_NAMES: OptionNames<Omit<SettledOptions, 'controllers'>> = {
  timeoutMs: true,
  skipDelays: true,
}
export const SETTLED_NAMES: OptionNames<SettledOptions> = { ...SETTLED_ROUTE_NAMES, controllers: true }
export const CRASH_NAMES: OptionNames<CrashOptions> = { namespace: true, container: true, exitCode: true, reason: true }
export const POD_FILTER_NAMES: OptionNames<PodFilter> = { name: true, namespace: true, labelSelector: true }
export const USAGE_NAMES: OptionNames<ResourceUsage> = { cpu: true, memory: true }
export const POD_USAGE_NAMES: OptionNames<PodUsage> = { ...USAGE_NAMES, namespace: true, container: true }
