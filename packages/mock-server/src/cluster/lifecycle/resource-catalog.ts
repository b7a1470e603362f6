import { isConditionTrue, type Informer, type KubeClient } from '@freshread/client'
import type { ClusterContext } from '../framework/component.ts'
import type { ApiObject, CustomResourceDefinition as Crd } from '../framework/objects.ts'

/** A resource whose objects can be listed, watched and deleted. */
export interface CatalogResource {
  readonly group: string
  readonly apiVersion: string
  readonly name: string
  readonly kind: string
  readonly namespaced: boolean
}

interface ObjectListener {
  onChange(object: ApiObject, resource: CatalogResource): void
  onDelete(object: ApiObject): void
  /**
   * Called when a resource's informer has synced. An object that was created and deleted before the sync causes no
   * `onDelete` call, so the listener may need to check for missing objects.
   */
  onSynced?(): void
}

interface AggregatedDiscovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string }
    readonly versions: readonly {
      readonly version: string
      readonly resources?: readonly {
        resource: string
        scope: string
        verbs?: string[]
        responseKind?: { kind: string }
      }[]
    }[]
  }[]
}

/** Watches every resource of the API server, and starts and stops watches as CRDs are created and deleted. */
export class ResourceCatalog {
  readonly crds: Informer<ApiObject>
  readonly #context: ClusterContext
  readonly #resources = new Map<string, CatalogResource>()
  /** `kind.group` of each CRD that has been deleted. */
  readonly #deletedKinds = new Set<string>()
  readonly #listeners: ObjectListener[] = []

  constructor(context: ClusterContext) {
    this.#context = context
    this.crds = context.informers.get('apiextensions.k8s.io/v1', 'customresourcedefinitions')
    this.crds
      .on('add', (crd) => this.#syncCrd(crd as Crd))
      .on('update', (crd) => this.#syncCrd(crd as Crd))
      .on('delete', (crd) => this.#onCrdDeleted(crd as Crd))
    context.onStart(async () => {
      for (const path of ['/api', '/apis']) {
        for (const resource of await discover(context.client, path)) this.#add(resource)
      }
    })
  }

  resources(): CatalogResource[] {
    return [...this.#resources.values()]
  }

  /** Finds the resource of a kind, in any version of its group. */
  find(apiVersion: string, kind: string): CatalogResource | undefined {
    const group = groupOf(apiVersion)
    return this.resources().find((resource) => resource.kind === kind && resource.group === group)
  }

  /** Whether the kind's CRD has been deleted, which implies that all its objects are gone. */
  isDeleted(apiVersion: string, kind: string): boolean {
    return this.#deletedKinds.has(`${kind}.${groupOf(apiVersion)}`)
  }

  /**
   * Adds a listener for the objects of all resources. Call this during set-up, because a listener is not attached to
   * resources that are already being watched.
   */
  subscribe(listener: ObjectListener): void {
    this.#listeners.push(listener)
  }

  #onCrdDeleted({ metadata, spec }: Crd): void {
    this.#deletedKinds.add(`${spec.names.kind}.${spec.group}`)
    this.#remove(metadata.name)
  }

  #syncCrd(crd: Crd): void {
    const { group, names, scope, versions } = crd.spec
    this.#deletedKinds.delete(`${names.kind}.${group}`)
    // Prefer the storage version, because it needs no conversion webhook.
    const version = versions.find(({ served, storage }) => served && storage) ?? versions.find(({ served }) => served)
    if (!version || !isConditionTrue(crd, 'Established')) return this.#remove(crd.metadata.name)
    const apiVersion = `${group}/${version.name}`
    if (this.#resources.get(crd.metadata.name)?.apiVersion !== apiVersion) this.#remove(crd.metadata.name)
    this.#add({ group, apiVersion, name: names.plural, kind: names.kind, namespaced: scope === 'Namespaced' })
  }

  #add(resource: CatalogResource): void {
    const key = `${resource.name}.${resource.group}`
    if (this.#resources.has(key) || key === 'events.events.k8s.io') return
    this.#resources.set(key, resource)
    // Like upstream's garbage collector, do not watch Events, because they are numerous and expire by themselves.
    if (key === 'events.') return
    this.#context.informers.defer(resource, (informer) => this.#listen(informer, resource))
  }

  #listen(informer: Informer<ApiObject>, resource: CatalogResource): void {
    for (const listener of this.#listeners) {
      const onChange = (object: ApiObject): void => listener.onChange(object, resource)
      for (const object of informer.store.list()) onChange(object)
      informer
        .on('add', onChange)
        .on('update', onChange)
        .on('delete', (object) => listener.onDelete(object))
        .on('synced', () => listener.onSynced?.())
    }
  }

  #remove(key: string): void {
    const resource = this.#resources.get(key)
    if (!resource) return
    this.#resources.delete(key)
    const informer = this.#context.informers.find(resource.apiVersion, resource.name)?.informer
    this.#context.informers.remove(resource.apiVersion, resource.name)
    for (const object of informer?.store.list() ?? []) {
      for (const listener of this.#listeners) listener.onDelete(object)
    }
  }
}

const groupOf = (apiVersion: string): string => apiVersion.split('/').at(-2) ?? ''

/** Lists resources through aggregated discovery, which returns each group's preferred version first. */
async function discover(client: KubeClient, path: string): Promise<CatalogResource[]> {
  const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
  const { items } = await client.request<AggregatedDiscovery>({ method: 'GET', path, accept })
  return items.flatMap(({ metadata: { name: group = '' }, versions }) =>
    versions.flatMap(({ version, resources = [] }) =>
      resources
        .filter(({ verbs }) => ['list', 'watch', 'delete'].every((verb) => verbs?.includes(verb)))
        .map(({ resource, scope, responseKind }) => ({
          group,
          apiVersion: group ? `${group}/${version}` : version,
          name: resource,
          kind: responseKind?.kind ?? '',
          namespaced: scope === 'Namespaced',
        })),
    ),
  )
}
