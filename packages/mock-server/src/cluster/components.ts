import { workloadControllers } from './controllers/index.ts'
import type { ComponentManager } from './framework/manager.ts'
import { registerNodes, type NodeControl } from './nodes/register-nodes.ts'
import { scheduler } from './scheduler/scheduler.ts'

/** The components that tests and the API server call. */
export interface ClusterHandles {
  readonly nodes: NodeControl
}

/** Adds all components of a cluster. */
export function addClusterComponents(manager: ComponentManager): ClusterHandles {
  const nodes = manager.add('kubelet', registerNodes)
  manager.add('kube-scheduler', scheduler)
  for (const controller of workloadControllers) manager.add('kube-controller-manager', controller)
  return { nodes }
}
