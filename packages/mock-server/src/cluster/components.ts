import type { NodeRuntime } from '../apiserver/node-runtime.ts'
import { addOns } from './bootstrap/add-ons.ts'
import { defaultServiceAccountController, rootCAPublisher } from './bootstrap/namespace-defaults.ts'
import { tokenSecretController } from './bootstrap/token-secrets.ts'
import { workloadControllers } from './controllers/index.ts'
import type { ComponentManager } from './framework/manager.ts'
import { Kubelet } from './kubelet/kubelet.ts'
import { nodeRuntime } from './kubelet/node-runtime.ts'
import { garbageCollector } from './lifecycle/garbage-collector.ts'
import { namespaceController } from './lifecycle/namespace-controller.ts'
import { ResourceCatalog } from './lifecycle/resource-catalog.ts'
import { metricsServer, type UsageControl } from './metrics-server.ts'
import { nodeTaintController } from './nodes/node-taints.ts'
import { podEvictionController } from './nodes/pod-eviction.ts'
import { registerNodes, type NodeControl } from './nodes/register-nodes.ts'
import { scheduler } from './scheduler/scheduler.ts'

const CONTROLLER_MANAGER = 'kube-controller-manager'
const CONTROLLERS = [
  defaultServiceAccountController,
  rootCAPublisher,
  tokenSecretController,
  nodeTaintController,
  podEvictionController,
  ...workloadControllers,
]

/** The components that tests and the API server call. */
export interface ClusterHandles {
  readonly nodes: NodeControl
  readonly usage: UsageControl
  readonly kubelet: Kubelet
  readonly runtime: NodeRuntime
}

/** Adds all components of a cluster. */
export function addClusterComponents(manager: ComponentManager): ClusterHandles {
  const nodes = manager.add('kubelet', registerNodes)
  const kubelet = manager.add('kubelet', (context) => new Kubelet(context))
  manager.add('kube-scheduler', scheduler)
  manager.add('freshread', addOns)
  const catalog = addGarbageCollector(manager)
  manager.add(CONTROLLER_MANAGER, (context) => namespaceController(context, catalog))
  for (const controller of CONTROLLERS) manager.add(CONTROLLER_MANAGER, controller)
  const usage = manager.add('metrics-server', metricsServer)
  return { nodes, usage, kubelet, runtime: nodeRuntime(kubelet) }
}

/** Returns the collector's catalog, for other components to share. */
export function addGarbageCollector(manager: ComponentManager): ResourceCatalog {
  return manager.add(CONTROLLER_MANAGER, (context) => {
    const catalog = new ResourceCatalog(context)
    garbageCollector(context, catalog)
    return catalog
  })
}
