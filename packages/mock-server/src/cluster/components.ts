import type { NodeRuntime } from '../apiserver/node-runtime.ts'
import { addOns } from './bootstrap/add-ons.ts'
import { defaultServiceAccountController, rootCAPublisher } from './bootstrap/namespace-defaults.ts'
import { tokenSecretController } from './bootstrap/token-secrets.ts'
import { certificateSigner, type SignerSource } from './certificate-signer.ts'
import { workloadControllers } from './controllers/index.ts'
import { Delays } from './delays.ts'
import type { ClusterContext } from './framework/component.ts'
import type { ComponentManager } from './framework/manager.ts'
import { kindAddOns, localPathProvisioner } from './kind/add-ons.ts'
import { KIND_IMAGES } from './kind/images.ts'
import { Kubelet } from './kubelet/kubelet.ts'
import { nodeRuntime } from './kubelet/node-runtime.ts'
import { garbageCollector } from './lifecycle/garbage-collector.ts'
import { namespaceController } from './lifecycle/namespace-controller.ts'
import { ResourceCatalog } from './lifecycle/resource-catalog.ts'
import { loadBalancerController } from './load-balancers.ts'
import { metricsServer, type UsageControl } from './metrics-server.ts'
import { allocatableController } from './nodes/allocatable.ts'
import { nodeTaintController } from './nodes/node-taints.ts'
import { podEvictionController } from './nodes/pod-eviction.ts'
import { registerNodes, type NodeControl } from './nodes/register-nodes.ts'
import { PodRestarts } from './pod-restarts.ts'
import { scheduler } from './scheduler/scheduler.ts'
import { reportStuckPods } from './stuck-pods.ts'

const CONTROLLER_MANAGER = 'kube-controller-manager'
const CONTROLLERS = [
  defaultServiceAccountController,
  rootCAPublisher,
  tokenSecretController,
  nodeTaintController,
  podEvictionController,
  loadBalancerController,
  ...workloadControllers,
]

/** The cluster components that the test controls and the API server call directly. */
export interface ClusterHandles {
  readonly delays: Delays
  readonly nodes: NodeControl
  readonly usage: UsageControl
  readonly kubelet: Kubelet
  readonly runtime: NodeRuntime
}

/** The settings that the server passes to the cluster directly, rather than through the API. */
export interface ClusterSetup {
  readonly signer: SignerSource
  readonly preset?: 'kind' | undefined
}

export function addClusterComponents(manager: ComponentManager, { signer, preset }: ClusterSetup): ClusterHandles {
  const delays = manager.add('freshread', (context) => new Delays(context))
  const nodes = manager.add('kubelet', registerNodes)
  const standIns = preset === 'kind' ? KIND_IMAGES : undefined
  const restarts = manager.add('freshread', (context) => new PodRestarts(context))
  const kubelet = manager.add('kubelet', (context) => new Kubelet(context, delays, standIns))
  restarts.onRestart((pod) => kubelet.restartPod(pod))
  manager.add('kubelet', allocatableController)
  manager.add('freshread', (context) => reportStuckPods(context, kubelet))
  manager.add(
    'kube-scheduler',
    delays.apply('scheduling', (context) => scheduler(context, restarts)),
  )
  // `kindAddOns` and `addOns` both create the StorageClass `standard`, and the first to create it wins. Add
  // `kindAddOns` first, so that the kind preset gets kind's StorageClass.
  if (preset === 'kind') manager.add('kubeadm', kindAddOns)
  manager.add('freshread', addOns)
  const catalog = manager.add(CONTROLLER_MANAGER, delays.apply('controllers', collectGarbage))
  manager.add(
    CONTROLLER_MANAGER,
    delays.apply('controllers', (context) => namespaceController(context, catalog)),
  )
  const controllers = [...CONTROLLERS, (context: ClusterContext) => certificateSigner(context, signer)]
  if (preset === 'kind') controllers.push(localPathProvisioner)
  for (const controller of controllers) manager.add(CONTROLLER_MANAGER, delays.apply('controllers', controller))
  const usage = manager.add('metrics-server', metricsServer)
  return { delays, nodes, usage, kubelet, runtime: nodeRuntime(kubelet, restarts) }
}

export function addGarbageCollector(manager: ComponentManager): void {
  manager.add(CONTROLLER_MANAGER, collectGarbage)
}

/** Adds the garbage collector, and returns its resource catalog so that other components can share it. */
function collectGarbage(context: ClusterContext): ResourceCatalog {
  const catalog = new ResourceCatalog(context)
  garbageCollector(context, catalog)
  return catalog
}
