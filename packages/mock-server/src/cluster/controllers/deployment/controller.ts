import { controllerOf, type EventRecorder } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { hasStatus } from '../../framework/errors.ts'
import type { Deployment, ReplicaSet } from '../../framework/objects.ts'
import { Dependents } from '../common/dependents.ts'
import { byCreation, deleteObject, isDeleting } from '../common/metadata.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { failureMessage, isEquivalent, updateStatus } from '../common/status.ts'
import {
  currentAnnotations,
  expiredReplicaSets,
  hasTemplateOf,
  isScaledToZero,
  newReplicaSet,
  REVISION,
  revisionOf,
  sizeAnnotations,
} from './revisions.ts'
import { deploymentStatus, isComplete, progressDeadline, progressing, type Condition } from './status.ts'
import { isRecreate, isScalingEvent, rolloutStep, scalingStep, sizeOf, type Rollout, type Sizes } from './strategy.ts'

export function deploymentController(context: ClusterContext): void {
  const component = 'deployment-controller'
  const recorder = context.recorder({ component })
  const controller = reconcileEach(context, component, 'deployments', async (deployment): Promise<number> =>
    new DeploymentSync(context, recorder, deployment, await replicaSets.claim(deployment)).run(),
  )
  const replicaSets = new Dependents(context, controller, {
    owners: 'deployments',
    dependents: 'replicasets',
    selectorOf: ({ spec }) => spec.selector,
  })
}

/**
 * One reconcile of a Deployment. The class keeps copies of the Deployment and ReplicaSets. After each write, it stores
 * the server's response, so that later steps use the latest version.
 */
class DeploymentSync implements Rollout {
  deployment: Deployment
  current: ReplicaSet | undefined
  old: readonly ReplicaSet[]
  readonly #context: ClusterContext
  readonly #recorder: EventRecorder
  #creation: Condition | undefined

  constructor(
    context: ClusterContext,
    recorder: EventRecorder,
    deployment: Deployment,
    replicaSets: readonly ReplicaSet[],
  ) {
    this.#context = context
    this.#recorder = recorder
    this.deployment = deployment
    // Sort by revision before creation time, because all creation times are equal if a fake clock does not advance.
    const ordered = replicaSets.toSorted((a, b) => Number(revisionOf(a) - revisionOf(b)) || byCreation(a, b))
    this.current = ordered.findLast((replicaSet) => hasTemplateOf(deployment, replicaSet))
    this.old = ordered.filter((replicaSet) => replicaSet !== this.current)
  }

  /**
   * Advances the rollout, writes the status and deletes expired ReplicaSets. Returns the time of the next reconcile.
   */
  async run(): Promise<number> {
    if (!isDeleting(this.deployment)) await this.#advance()
    await this.#writeStatus()
    if (this.deployment.spec.paused || isComplete(this.deployment, this.deployment.status)) {
      for (const replicaSet of expiredReplicaSets(this)) await deleteObject(this.#context, 'replicasets', replicaSet)
    }
    return progressDeadline(this.deployment)
  }

  async #advance(): Promise<void> {
    const { paused, minReadySeconds = 0 } = this.deployment.spec
    if (this.current) await this.#update(this.current, currentAnnotations(this), { minReadySeconds })
    if (paused || isScalingEvent(this)) return this.#resize(scalingStep(this))
    const hasOldPods = this.old.some(
      (replicaSet) => !isScaledToZero(replicaSet) || replicaSet.status.terminatingReplicas,
    )
    if (isRecreate(this.deployment) && hasOldPods) {
      return this.#resize(
        new Map(this.old.filter((replicaSet) => sizeOf(replicaSet) > 0).map((replicaSet) => [replicaSet, 0])),
      )
    }
    return this.current ? this.#resize(rolloutStep(this)) : this.#createReplicaSet()
  }

  async #createReplicaSet(): Promise<void> {
    const draft = newReplicaSet(this)
    const name = draft.metadata.name!
    try {
      this.current = await this.#context.api('replicasets', this.deployment.metadata.namespace).create(draft)
      this.#creation = progressing('True', 'NewReplicaSetCreated', `Created new replica set "${name}"`)
      this.#recordScaling(name, 0, sizeOf(this.current))
    } catch (error) {
      if (hasStatus(error, 409)) await this.#countCollision(name)
      else await this.#reportCreateError(`Failed to create new replica set "${name}": ${failureMessage(error)}`)
      throw error
    }
  }

  async #reportCreateError(message: string): Promise<void> {
    this.#creation = progressing('False', 'ReplicaSetCreateError', message)
    this.#recorder.warning(this.deployment, 'ReplicaSetCreateError', message)
    await this.#writeStatus()
  }

  /**
   * Increments `collisionCount` after a ReplicaSet name conflict, so that the next attempt uses a different hash and
   * name. Does nothing if the conflicting ReplicaSet is not in the informer's cache yet, or if it belongs to this
   * Deployment and has the same template.
   */
  async #countCollision(name: string): Promise<void> {
    const { metadata, status } = this.deployment
    const existing = this.#context.informer('replicasets').store.get(name, metadata.namespace)
    if (!existing || (controllerOf(existing)?.uid === metadata.uid && hasTemplateOf(this.deployment, existing))) return
    await updateStatus(this.#context, 'deployments', this.deployment, {
      collisionCount: (status.collisionCount ?? 0) + 1,
    })
  }

  async #resize(sizes: Sizes): Promise<void> {
    for (const [replicaSet, replicas] of sizes) {
      await this.#update(
        replicaSet,
        { ...replicaSet.metadata.annotations, ...sizeAnnotations(this.deployment) },
        { replicas },
      )
      this.#recordScaling(replicaSet.metadata.name, sizeOf(replicaSet), replicas)
    }
  }

  #recordScaling(name: string, from: number, to: number): void {
    if (from === to) return
    const message = `Scaled ${to > from ? 'up' : 'down'} replica set ${name} from ${from} to ${to}`
    this.#recorder.normal(this.deployment, 'ScalingReplicaSet', message)
  }

  async #update(
    replicaSet: ReplicaSet,
    annotations: Record<string, string>,
    spec: Partial<ReplicaSet['spec']>,
  ): Promise<void> {
    const changed = {
      ...replicaSet,
      metadata: { ...replicaSet.metadata, annotations },
      spec: { ...replicaSet.spec, ...spec },
    }
    if (isEquivalent(changed, replicaSet)) return
    const updated = await this.#context.api('replicasets').update(changed)
    if (replicaSet === this.current) this.current = updated
    else this.old = this.old.with(this.old.indexOf(replicaSet), updated)
  }

  async #writeStatus(): Promise<void> {
    const { deployment } = this
    const status = deploymentStatus(this, this.#context.clock.now(), this.#creation)
    const revision = revisionOf(this.current ?? deployment)
    if (revision === revisionOf(deployment)) {
      this.deployment = await updateStatus(this.#context, 'deployments', deployment, status)
      return
    }
    // The revision has changed. Write the revision annotation through the status subresource, because a normal update
    // of a Deployment's annotations would increase its generation.
    const metadata = {
      ...deployment.metadata,
      annotations: { ...deployment.metadata.annotations, [REVISION]: String(revision) },
    }
    this.deployment = await this.#context.api('deployments').status.update({ ...deployment, metadata, status })
  }
}
