import type { Clock, KubeObject } from '@freshread/core'
import { findCondition, isConditionTrue, withCondition } from '../../apiserver/apiextensions/definition/conditions.ts'
import { CLEANUP_FINALIZER } from '../../apiserver/apiextensions/definition-strategy.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { timestamp } from '../../apiserver/resources/system-fields.ts'

/** The maximum number of attempts for a write that keeps conflicting. */
export const MAX_ATTEMPTS = 5

/** The dependencies that the CRD controller provides to {@link CrdFinalizer}. */
export interface CrdFinalizerHost {
  readonly clock: Clock
  /** Returns a CRD from the controller's cache. */
  find(name: string): CustomResourceDefinition | undefined
  /** Returns the resource that is served for a CRD. */
  resourceOf(name: string): Resource | undefined
  /** Writes a CRD's status. Returns false if the CRD has changed or been deleted in the meantime. */
  write(crd: CustomResourceDefinition): Promise<boolean>
  /** Lists the objects of all namespaces from storage, bypassing the watch cache. */
  listStored(resource: Resource): Promise<readonly KubeObject[]>
  deleteCollection(resource: Resource, namespace: string): Promise<unknown>
}

/**
 * Deletes the custom resources of a terminating CRD, then removes its finalizer
 * (`pkg/controller/finalizer/crd_finalizer.go`).
 */
export class CrdFinalizer {
  readonly #host: CrdFinalizerHost
  readonly #cleaning = new Set<string>()

  constructor(host: CrdFinalizerHost) {
    this.#host = host
  }

  /** Whether the CRD is still waiting for its custom resources to be deleted. */
  isCleaning(name: string): boolean {
    return this.#cleaning.has(name)
  }

  /** Deletes a terminating CRD's custom resources. Returns true if some remain because they have finalizers. */
  async cleanUp(name: string): Promise<boolean> {
    const crd = this.#host.find(name)
    if (crd?.metadata.finalizers?.includes(CLEANUP_FINALIZER) !== true) return false
    if (findCondition(crd, 'Terminating')?.reason === 'InstanceDeletionPending') {
      await this.#terminating(crd, 'True', 'InstanceDeletionInProgress', 'CustomResource deletion is in progress')
    }
    if (!isConditionTrue(crd, 'Established')) {
      await this.#finish(name, 'NeverEstablished', 'resource was never established')
      return false
    }
    this.#cleaning.add(name)
    const resource = this.#host.resourceOf(name)
    if (resource !== undefined && (await this.#deleteInstances(resource))) return true
    await this.#finish(name, 'InstanceDeletionCompleted', 'removed all instances')
    return false
  }

  clear(): void {
    this.#cleaning.clear()
  }

  /** Deletes the custom resources in all namespaces. Returns true if some remain. */
  async #deleteInstances(resource: Resource): Promise<boolean> {
    const objects = await this.#host.listStored(resource)
    const namespaces = new Set(objects.map((object) => object.metadata.namespace ?? ''))
    for (const namespace of namespaces) await this.#host.deleteCollection(resource, namespace)
    return (await this.#host.listStored(resource)).length > 0
  }

  #terminating(crd: CustomResourceDefinition, status: string, reason: string, message: string): Promise<boolean> {
    const now = timestamp(this.#host.clock)
    return this.#host.write(withCondition(crd, { type: 'Terminating', status, reason, message }, now))
  }

  async #finish(name: string, reason: string, message: string): Promise<void> {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const crd = this.#host.find(name)
      if (crd === undefined) return
      const finalizers = (crd.metadata.finalizers ?? []).filter((finalizer) => finalizer !== CLEANUP_FINALIZER)
      const released: CustomResourceDefinition = { ...crd, metadata: { ...crd.metadata, finalizers } }
      if (await this.#terminating(released, 'False', reason, message)) break
    }
    this.#cleaning.delete(name)
  }
}
