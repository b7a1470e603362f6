import { Aggregator } from './controllers/aggregator.ts'
import { ClusterRoleAggregationController } from './controllers/cluster-role-aggregation.ts'
import { CrdController } from './controllers/crd-controller.ts'
import { FlowControl } from './controllers/flow-control.ts'
import { NamespaceTrigger } from './controllers/namespace-trigger.ts'
import { PolicyStatusController } from './controllers/policy-status-controller.ts'
import type { RbacFollower } from './controllers/rbac.ts'
import { ResourceQuotaController } from './controllers/resource-quota-controller.ts'
import type { LoopbackClient } from './loopback-client.ts'
import type { VerbHost } from '../apiserver/request/scope.ts'
import type { ControllerName } from './options.ts'

/** The controllers that run inside the API server. */
export interface BuiltInControllers {
  readonly crdController: CrdController
  readonly flowControl: FlowControl
  readonly aggregator: Aggregator
  readonly afterWrite: VerbHost['afterWrite']
}

interface ControllerDependencies {
  readonly verbs: VerbHost
  readonly loopback: LoopbackClient
  readonly roles: RbacFollower
  /** Whether an APIService with ready endpoints counts as available. See {@link Aggregator}. */
  readonly assumesBackends: boolean
  readonly isPassive: boolean
  readonly establishDelayMs: () => number
  readonly retireStorage: (storageKey: string) => (() => Promise<void>) | undefined
}

/** Creates the mandatory controllers and the enabled optional ones. */
export function createControllers(
  enabled: readonly ControllerName[],
  { verbs, loopback, roles, retireStorage, establishDelayMs, assumesBackends, isPassive }: ControllerDependencies,
): BuiltInControllers {
  const { clock } = verbs
  const { registry, listStored } = loopback
  const crdController = new CrdController({
    registry,
    verbs,
    listStored,
    retireStorage,
    establishDelayMs,
    isPassive,
  })
  const flowControl = new FlowControl(loopback, clock)
  const aggregator = new Aggregator(loopback, clock, assumesBackends)
  const running = [
    crdController,
    enabled.includes('namespace') && new NamespaceTrigger(loopback, clock),
    enabled.includes('resourcequota') && new ResourceQuotaController(loopback, clock),
    enabled.includes('validatingadmissionpolicy-status') && new PolicyStatusController(loopback, clock),
    enabled.includes('clusterrole-aggregation') && new ClusterRoleAggregationController(loopback, roles),
  ].filter((controller) => controller !== false)
  return {
    crdController,
    flowControl,
    aggregator,
    async afterWrite(resource, object, deleted) {
      aggregator.afterWrite(resource)
      for (const controller of running) await controller.afterWrite(resource, object, deleted)
    },
  }
}
