import { findCondition, removeCondition, setCondition } from '@freshread/client'
import type { ClusterContext } from '../framework/component.ts'
import {
  isPodTerminal,
  type LabelSelector,
  type Pod,
  type ReplicaSet,
  type ReplicationController,
} from '../framework/objects.ts'
import { matchesSelector } from '../../apiserver/resources/label-selector.ts'
import { Dependents } from './common/dependents.ts'
import { isDeleting } from './common/metadata.ts'
import { BURST_REPLICAS, PodControl } from './common/pod-control.ts'
import { podFromTemplate } from './common/pod-template.ts'
import { Availability, inDeletionOrder, isPodActive, isPodReady } from './common/pods.ts'
import { reconcileEach } from './common/reconciler.ts'
import { failureMessage, updateStatus } from './common/status.ts'

type Replicated = ReplicaSet | ReplicationController

export function replicaSetController(context: ClusterContext): void {
  replicate(context, 'replicaset-controller', 'replicasets', ({ spec }) => spec.selector)
}

export function replicationController(context: ClusterContext): void {
  replicate(context, 'replication-controller', 'replicationcontrollers', (owner) => ({
    matchLabels: (owner as ReplicationController).spec.selector ?? {},
  }))
}

/** Keeps the number of active pods at `spec.replicas`. */
function replicate(
  context: ClusterContext,
  component: string,
  resource: 'replicasets' | 'replicationcontrollers',
  selectorOf: (owner: Replicated) => LabelSelector | undefined,
): void {
  const controller = reconcileEach(context, component, resource, sync)
  const podControl = new PodControl(context, controller, context.recorder({ component }))
  const dependents = new Dependents(context, controller, {
    owners: resource,
    dependents: 'pods',
    selectorOf,
    ignore: isPodTerminal,
  })

  async function sync(owner: Replicated): Promise<number> {
    const pods = await dependents.claim(owner)
    const active = pods.filter(isPodActive)
    const availability = new Availability(context.clock.now(), owner.spec.minReadySeconds)
    const templateLabels = { matchLabels: owner.spec.template?.metadata?.labels ?? {} }
    const draft = { status: { ...owner.status } }
    try {
      if (!isDeleting(owner)) await scale(owner, active)
      removeCondition(draft, 'ReplicaFailure')
    } catch (error) {
      const reason = active.length < owner.spec.replicas! ? 'FailedCreate' : 'FailedDelete'
      const failure = { type: 'ReplicaFailure', status: 'True', reason, message: failureMessage(error) }
      if (!findCondition(owner, failure.type)) setCondition(draft, failure, context.clock.now())
      throw error
    } finally {
      await updateStatus(context, resource, owner, {
        observedGeneration: owner.metadata.generation,
        replicas: active.length,
        fullyLabeledReplicas: active.filter(({ metadata }) => matchesSelector(templateLabels, metadata.labels ?? {}))
          .length,
        readyReplicas: active.filter(isPodReady).length,
        availableReplicas: active.filter(availability.isAvailable).length,
        ...(resource === 'replicasets' && { terminatingReplicas: pods.length - active.length }),
        conditions: draft.status.conditions,
      })
    }
    return availability.nextChange(active)
  }

  async function scale(owner: Replicated, active: readonly Pod[]): Promise<void> {
    const missing = owner.spec.replicas! - active.length
    const count = Math.min(Math.abs(missing), BURST_REPLICAS)
    if (missing < 0) {
      for (const pod of inDeletionOrder(active).slice(0, count)) await podControl.delete(owner, pod)
    } else {
      for (let i = 0; i < count; i++) await podControl.create(owner, podFromTemplate(owner, owner.spec.template!))
    }
  }
}
