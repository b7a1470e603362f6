import { controllerOf, controllerReference, type EventRecorder } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { ignoreStatus } from '../../framework/errors.ts'
import type { OwnerReference, PersistentVolumeClaim, Pod, StatefulSet } from '../../framework/objects.ts'
import { isDeleting } from '../common/metadata.ts'
import { failureMessage, isEquivalent } from '../common/status.ts'
import { claimName, isCondemned, type ClaimTemplate } from './identity.ts'

/** Manages the PVCs that a StatefulSet creates from its `volumeClaimTemplates`. */
export class StatefulClaims {
  readonly #context: ClusterContext
  readonly #recorder: EventRecorder

  constructor(context: ClusterContext, recorder: EventRecorder) {
    this.#context = context
    this.#recorder = recorder
  }

  /**
   * Creates a pod's missing PVCs. Returns false if the pod cannot be created yet, because one of its PVCs is being
   * deleted or is still owned by an earlier pod of the same name.
   */
  async ensure(set: StatefulSet, podName: string): Promise<boolean> {
    for (const template of set.spec.volumeClaimTemplates ?? []) {
      const claim = this.#find(set, template, podName)
      if (!claim) await this.#create(set, template, podName)
      else if (isDeleting(claim) || controllerOf(claim)?.name === podName) return false
    }
    return true
  }

  /** Sets the owner references of the pod's PVCs according to the retention policy. Returns whether a PVC changed. */
  async applyRetentionPolicy(set: StatefulSet, pod: Pod): Promise<boolean> {
    let hasChanged = false
    const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {}
    const owner = whenScaled === 'Delete' && isCondemned(set, pod) ? pod : whenDeleted === 'Delete' && set
    const isForeign = ({ uid }: OwnerReference): boolean => uid !== set.metadata.uid && uid !== pod.metadata.uid
    for (const template of set.spec.volumeClaimTemplates ?? []) {
      const claim = this.#find(set, template, pod.metadata.name)
      const foreign = claim?.metadata.ownerReferences?.filter(isForeign) ?? []
      if (!claim || foreign.some(({ controller }) => controller)) continue
      const ownerReferences = owner ? [...foreign, controllerReference(owner)] : foreign
      if (isEquivalent(ownerReferences, claim.metadata.ownerReferences)) continue
      await this.#context
        .api('persistentvolumeclaims')
        .update({ ...claim, metadata: { ...claim.metadata, ownerReferences } })
      hasChanged = true
    }
    return hasChanged
  }

  #find({ metadata }: StatefulSet, template: ClaimTemplate, podName: string): PersistentVolumeClaim | undefined {
    return this.#context.informer('persistentvolumeclaims').store.get(claimName(template, podName), metadata.namespace)
  }

  async #create(set: StatefulSet, template: ClaimTemplate, podName: string): Promise<void> {
    const { namespace = '' } = set.metadata
    const name = claimName(template, podName)
    const labels = { ...template.metadata?.labels, ...set.spec.selector.matchLabels }
    const subject = `Pod ${podName} in StatefulSet ${set.metadata.name}`
    try {
      const draft = { metadata: { ...template.metadata, namespace, name, labels }, spec: template.spec ?? {} }
      const claim = await this.#context.api('persistentvolumeclaims').create(draft).catch(ignoreStatus(409))
      if (claim) this.#recorder.normal(set, 'SuccessfulCreate', `Create Claim ${name} ${subject} success`)
    } catch (error) {
      this.#recorder.warning(
        set,
        'FailedCreate',
        `Create Claim ${name} for ${subject} failed error: ${failureMessage(error)}`,
      )
      throw error
    }
  }
}
