import type { Clock, KubeObject } from '@freshread/core'
import { messageOf } from '@freshread/core/apiserver'
import { collectionPath, ComponentClient, type LoopbackClient } from '../loopback-client.ts'
import { serviceAccount } from '../../lib/auth/users.ts'
import { isStorageVersion } from '../../apiserver/resources/group-version.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import type { ApiObject } from '../../cluster/framework/objects.ts'
import { terminateNamespace, type NamespaceAccess } from '../../cluster/lifecycle/terminate-namespace.ts'
import { printWarning } from '../../lib/terminal.ts'

const USER_AGENT = 'namespace-controller'
const CONTROLLER = serviceAccount('kube-system', 'namespace-controller')

/**
 * The namespace controller for a server without a simulated cluster. It runs {@link terminateNamespace} after writes
 * and reads directly from storage, so it opens no watch and works while the caches are frozen.
 */
export class NamespaceTrigger {
  readonly #loopback: LoopbackClient
  readonly #client: ComponentClient
  readonly #access: NamespaceAccess
  readonly #busy = new Map<string, 'once' | 'again'>()

  constructor(loopback: LoopbackClient, clock: Clock) {
    this.#loopback = loopback
    this.#client = new ComponentClient(loopback, USER_AGENT, CONTROLLER)
    this.#access = {
      request: (...request) => this.#request(...request),
      contentOf: (namespace) =>
        this.#contents().map((resource) => ({
          name: `${resource.resource}.${resource.group}`,
          deleteAll: () => this.#deleteAll(resource, namespace),
        })),
      now: () => clock.now(),
    }
  }

  /**
   * Called after each write. Schedules the namespace for processing if the write updated a terminating Namespace, or
   * removed a namespaced object.
   */
  async afterWrite(resource: Resource, object: KubeObject, deleted: boolean): Promise<void> {
    const isNamespace = resource.group === '' && resource.resource === 'namespaces'
    const name = isNamespace ? object.metadata.name : object.metadata.namespace
    if (name === undefined || name === '') return
    if (isNamespace ? deleted || object.metadata.deletionTimestamp == null : !deleted) return
    this.#schedule(name)
  }

  /** Starts processing a namespace. If that is already in progress, the namespace is processed once more afterwards. */
  #schedule(name: string): void {
    if (this.#busy.has(name)) {
      this.#busy.set(name, 'again')
      return
    }
    this.#busy.set(name, 'once')
    void this.#run(name)
  }

  async #run(name: string): Promise<void> {
    try {
      do {
        this.#busy.set(name, 'once')
        await terminateNamespace(this.#access, name)
      } while (this.#busy.get(name) === 'again')
    } catch (error) {
      // The namespace stays Terminating, as it does when the real controller fails.
      printWarning(`namespace controller: ${name}: ${messageOf(error)}`)
    } finally {
      this.#busy.delete(name)
    }
  }

  /**
   * Deletes a resource's objects in a namespace, and returns the objects that remain. The grace period is 0, because
   * there is no kubelet to finish a graceful deletion.
   */
  async #deleteAll(resource: Resource, namespace: string): Promise<readonly ApiObject[]> {
    for (const { metadata } of await this.#loopback.listStored(resource, namespace)) {
      if (metadata.deletionTimestamp && !metadata.deletionGracePeriodSeconds) continue
      const path = `${collectionPath(resource, namespace)}/${encodeURIComponent(metadata.name!)}`
      await this.#request('DELETE', `${path}?gracePeriodSeconds=0`)
    }
    return (await this.#loopback.listStored(resource, namespace)) as readonly ApiObject[]
  }

  #contents(): Resource[] {
    const byKey = new Map<string, Resource>()
    for (const resource of this.#loopback.registry.all()) {
      if (!resource.namespaced || !resource.verbs.includes('delete')) continue
      // Prefer a CRD's storage version, because it needs no conversion webhook.
      if (!byKey.has(resource.storageKey) || (resource.conversion && isStorageVersion(resource)))
        byKey.set(resource.storageKey, resource)
    }
    return [...byKey.values()]
  }

  async #request(method: string, url: string, body?: object, contentType?: string): Promise<unknown> {
    const { status, object } = await this.#client.send(method, url, body, contentType)
    // A conflict needs no retry here, because the conflicting write schedules another run.
    if (status === 404 || status === 409) return undefined
    if (status >= 400) throw new Error(messageOf(object))
    return object
  }
}
