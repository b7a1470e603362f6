import type { KubeClient, KubeObject } from '@freshread/client'

/** A resource that can be listed. */
export interface ListedResource {
  /** The name of the resource's cache, such as `pods` or `deployments.apps`. */
  readonly name: string
  readonly kind: string
  /** For example, `v1` or `apps/v1`. */
  readonly apiVersion: string
  readonly plural: string
  readonly isNamespaced: boolean
}

/** Identifies an object of a resource. A cluster-scoped object has the namespace `''`. */
export interface Named {
  readonly namespace: string
  readonly name: string
}

/** Every resource that has a watch cache, in the version that its group prefers. */
export async function listedResources(kube: KubeClient): Promise<readonly ListedResource[]> {
  const { resources } = await kube.discover()
  return resources
    .filter(({ verbs }) => verbs.includes('watch'))
    .map(({ apiVersion, name, kind, namespaced }) => listedResource(apiVersion, name, kind, namespaced))
}

export function listedResource(
  apiVersion: string,
  plural: string,
  kind: string,
  isNamespaced: boolean,
): ListedResource {
  const name = [plural, ...apiVersion.split('/').slice(0, -1)].join('.')
  return { name, kind, apiVersion, plural, isNamespaced }
}

export function namedOf({ metadata }: KubeObject): Named {
  return { namespace: metadata?.namespace ?? '', name: metadata?.name ?? '' }
}

/** `namespace/name`, or `name` for a cluster-scoped object. */
export function keyOf({ namespace, name }: Named): string {
  return namespace === '' ? name : `${namespace}/${name}`
}

/** Whether a resource holds Events, which two API groups serve. */
export function isEvents({ name }: Pick<ListedResource, 'name'>): boolean {
  return name === 'events' || name === 'events.events.k8s.io'
}
