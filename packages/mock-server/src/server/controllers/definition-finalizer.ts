import type { Clock, KubeObject } from '@freshread/core'
import { findCondition, isConditionTrue, withCondition } from '../../apiserver/apiextensions/definition/conditions.ts'
import { CLEANUP_FINALIZER } from '../../apiserver/apiextensions/definition-strategy.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { timestamp } from '../../apiserver/resources/system-fields.ts'

/** How often a write is tried that others get ahead of. */
export const MAX_ATTEMPTS = 5

/** What the finalizer needs of the controller it works for. */
export interface DefinitionFinalizerHost {
  readonly clock: Clock
  /** A definition as it is known to be. */
  find(name: string): CustomResourceDefinition | undefined
  /** What is served of a definition. */
  resourceOf(name: string): Resource | undefined
  /** Writes a definition's status; false when it has changed meanwhile. */
  write(crd: CustomResourceDefinition): Promise<boolean>
  /** Objects straight from the storage, of all namespaces. */
  listStored(resource: Resource): Promise<readonly KubeObject[]>
  deleteCollection(resource: Resource, namespace: string): Promise<unknown>
}

/** Deletes the objects of a deleted definition, then lets it go (`pkg/controller/finalizer/crd_finalizer.go`). */
export class DefinitionFinalizer {
  readonly #host: DefinitionFinalizerHost
  readonly #cleaning = new Set<string>()

  constructor(host: DefinitionFinalizerHost) {
    this.#host = host
  }

  /** Whether objects of a definition were left when it was last looked at. */
  isCleaning(name: string): boolean {
    return this.#cleaning.has(name)
  }

  /** Answers whether objects are left: those that others hold by finalizers. */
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

  /** Forgets everything. */
  clear(): void {
    this.#cleaning.clear()
  }

  /** Answers whether objects are left. */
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
