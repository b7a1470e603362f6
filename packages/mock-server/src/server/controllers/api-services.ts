import type { KubeObject } from '@freshread/core'
import { isAlreadyExists, isNotFound } from '@freshread/core/apiserver'
import type { DeleteOptions } from '../../apiserver/endpoints/verbs/delete-options.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'

/** The label of APIServices that the server creates and deletes automatically. */
const automanaged = 'kube-aggregator.kubernetes.io/automanaged'
/** The discovery priority of CRD groups (`pkg/controlplane/controller/crdregistration`). */
const groupPriorityMinimum = 1000
const versionPriority = 100

/** The dependencies that the CRD controller provides to {@link ApiServices}. */
export interface ApiServiceHost {
  readonly registry: MutableRegistry
  listStored(resource: Resource, namespace: string): Promise<readonly KubeObject[]>
  create(resource: Resource, path: string, object: unknown): Promise<unknown>
  remove(resource: Resource, name: string, options?: DeleteOptions): Promise<unknown>
}

/** Maintains an APIService for each served version of a CRD. */
export class ApiServices {
  readonly #host: ApiServiceHost
  #known: Set<string> | undefined
  #running: Promise<void> = Promise.resolve()

  constructor(host: ApiServiceHost) {
    this.#host = host
  }

  /** Creates and deletes APIServices to match the CRDs. Does nothing if `crds` returns `undefined`. Never rejects. */
  sync(crds: () => Iterable<CustomResourceDefinition> | undefined): Promise<void> {
    this.#running = this.#running.then(() => this.#sync(crds())).catch(() => undefined)
    return this.#running
  }

  /** Clears the cached APIService names, because the storage may have been replaced. */
  forget(): void {
    this.#known = undefined
  }

  async #sync(crds: Iterable<CustomResourceDefinition> | undefined): Promise<void> {
    if (crds === undefined) return
    const resource = this.#host.registry.find('apiregistration.k8s.io', 'v1', 'apiservices')
    if (resource === undefined) return
    const wanted = new Map<string, { readonly group: string; readonly version: string }>()
    for (const { spec } of crds) {
      for (const { name = '', served } of spec?.versions ?? []) {
        if (served === true) wanted.set(`${name}.${spec?.group ?? ''}`, { group: spec?.group ?? '', version: name })
      }
    }
    this.#known ??= await this.#stored(resource)
    for (const [name, { group, version }] of wanted) {
      if (this.#known.has(name)) continue
      await this.#create(resource, name, { group, version, groupPriorityMinimum, versionPriority })
      this.#known.add(name)
    }
    for (const name of this.#known) {
      if (wanted.has(name)) continue
      await this.#remove(resource, name)
      this.#known.delete(name)
    }
  }

  async #stored(resource: Resource): Promise<Set<string>> {
    const services = await this.#host.listStored(resource, '')
    const own = services.filter(({ metadata }) => metadata.labels?.[automanaged] === 'true')
    return new Set(own.map(({ metadata }) => metadata.name ?? ''))
  }

  async #create(resource: Resource, name: string, spec: object): Promise<void> {
    const metadata = { name, labels: { [automanaged]: 'true' } }
    const object = { apiVersion: 'apiregistration.k8s.io/v1', kind: 'APIService', metadata, spec }
    try {
      await this.#host.create(resource, '/apis/apiregistration.k8s.io/v1/apiservices', object)
    } catch (error) {
      if (!isAlreadyExists(error)) throw error
    }
  }

  async #remove(resource: Resource, name: string): Promise<void> {
    try {
      await this.#host.remove(resource, name)
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
  }
}
