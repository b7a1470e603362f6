import type { Cluster } from '../cluster.ts'

/** A resource that can be listed and watched. */
export interface ListedResource {
  /** The name of the resource's cache, such as `pods` or `deployments.apps`. */
  readonly name: string
  readonly kind: string
  /** For example, `v1` or `apps/v1`. */
  readonly apiVersion: string
  /** The path that lists all namespaces, such as `/api/v1/pods`. */
  readonly path: string
  readonly plural: string
  readonly isNamespaced: boolean
}

/** Identifies an object of a resource. A cluster-scoped object has the namespace `''`. */
export interface Named {
  readonly namespace: string
  readonly name: string
}

interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string }
    readonly versions: readonly {
      readonly version: string
      readonly resources?: readonly {
        readonly resource: string
        readonly responseKind: { readonly kind: string }
        readonly scope: 'Namespaced' | 'Cluster'
        readonly verbs: readonly string[]
      }[]
    }[]
  }[]
}

const ACCEPT = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/** Every resource that can be watched, in the version that its group prefers. */
export async function listedResources(cluster: Cluster): Promise<readonly ListedResource[]> {
  const found = new Map<string, ListedResource>()
  for (const root of ['/api', '/apis']) {
    const { items } = (await (await cluster.unseen(root, { headers: { accept: ACCEPT } })).json()) as Discovery
    for (const { metadata, versions } of items) {
      const { name: group = '' } = metadata
      for (const { version, resources = [] } of versions) {
        for (const { resource: plural, responseKind, scope, verbs } of resources) {
          const name = group === '' ? plural : `${plural}.${group}`
          if (found.has(name) || !verbs.includes('watch')) continue
          const apiVersion = group === '' ? version : `${group}/${version}`
          found.set(name, {
            name,
            kind: responseKind.kind,
            apiVersion,
            path: `${root}/${apiVersion}/${plural}`,
            plural,
            isNamespaced: scope === 'Namespaced',
          })
        }
      }
    }
  }
  return [...found.values()]
}

/** The path of an object or, without a name, of its collection. */
export function pathOf({ path, plural, isNamespaced }: ListedResource, namespace: string, name = ''): string {
  const place = isNamespaced ? path.replace(/[^/]+$/, `namespaces/${namespace}/${plural}`) : path
  return name === '' ? place : `${place}/${name}`
}
