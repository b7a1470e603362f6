import type { KubeObject } from '@freshread/core'
import type { Resource } from '../resources/resource.ts'
import type { GroupVersionKind, RawField, RequestScope } from '../request/scope.ts'
import { firstValue } from '../wire/query.ts'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'

/** The write that a request handler passes to admission. Objects are in the storage version. */
export interface Write {
  readonly operation: Operation
  /** The object to store; undefined for a delete. */
  readonly object: KubeObject | undefined
  /** The stored object; undefined for a create. */
  readonly current: KubeObject | undefined
  readonly dryRun: boolean
  /** The DeleteOptions of a delete. Other operations have their options in the query string. */
  readonly options?: object
}

/** A write, with the request details that policies and webhooks match on (`apiserver: pkg/admission: Attributes`). */
export interface Attributes extends Write {
  readonly scope: RequestScope
  readonly name: string
  /** The request's namespace. If the object is a Namespace, this is the Namespace's name. */
  readonly namespace: string
  readonly subresource: string
  /** The Namespace that contains the object; undefined for cluster-scoped objects. */
  readonly namespaceObject: KubeObject | undefined
}

export async function attributesOf(write: Write & { readonly scope: RequestScope }): Promise<Attributes> {
  const { scope } = write
  const { host, resource, admission } = scope
  const isNamespace = isNamespaces(resource)
  const name = scope.name || (write.object?.metadata.name ?? '')
  const namespaceObject =
    scope.namespace === '' || isNamespace ? undefined : await host.lookup('', 'namespaces', '', scope.namespace)
  // Some subresources have their own kind, such as Scale. Selectors and expressions must then see the Scale instead of
  // the parent object.
  const show = (object: KubeObject | undefined): KubeObject | undefined =>
    object && typeof admission === 'object' ? admission.show(object) : object
  return {
    ...write,
    object: show(write.object),
    current: show(write.current),
    name,
    namespace: isNamespace ? name : scope.namespace,
    subresource: scope.subresource?.name ?? '',
    namespaceObject,
  }
}

export function isNamespaces({ group, resource }: Pick<Resource, 'group' | 'resource'>): boolean {
  return group === '' && resource === 'namespaces'
}

/** A write whose objects have been converted to one API version of the resource. */
export interface VersionedWrite {
  readonly resource: Resource
  readonly kind: GroupVersionKind
  readonly object: KubeObject | undefined
  readonly current: KubeObject | undefined
  /** The decoded result of a mutation by a webhook or a policy; undefined if the object has not been mutated. */
  readonly patched?: KubeObject
  /**
   * Decoding a mutation's raw result (`object`) into `patched` can drop or change invalid values. This list keeps the
   * original values, so that they can be restored later (see raw-fields.ts).
   */
  readonly rawFields?: readonly RawField[]
}

/**
 * Builds the AdmissionRequest (`admission.k8s.io/v1`) that policies and webhooks receive. Its `object` and `oldObject`
 * are left null.
 */
export function admissionRequest(attributes: Attributes, { resource, kind }: VersionedWrite): Record<string, unknown> {
  const { scope, operation, name, namespace, subresource, dryRun } = attributes
  const { username, uid, groups, extra } = scope.user
  const resourceOf = (of: Resource): object => ({ group: of.group, version: of.version, resource: of.resource })
  const requested = versionedKind(scope)
  return {
    uid: '',
    kind,
    resource: resourceOf(resource),
    ...(subresource !== '' && { subResource: subresource }),
    requestKind: requested,
    requestResource: resourceOf(scope.resource),
    ...(subresource !== '' && { requestSubResource: subresource }),
    ...(name !== '' && { name }),
    ...(namespace !== '' && { namespace }),
    operation,
    userInfo: {
      ...(username !== '' && { username }),
      ...(uid !== undefined && uid !== '' && { uid }),
      ...(groups.length > 0 && { groups }),
      ...(extra !== undefined && Object.keys(extra).length > 0 && { extra }),
    },
    object: null,
    oldObject: null,
    dryRun,
    options: optionsOf(attributes),
  }
}

function versionedKind({ admission, resource }: RequestScope): GroupVersionKind {
  const { group, version, kind } = typeof admission === 'object' ? admission.resource : resource
  return { group, version, kind }
}

const OPTIONS: Readonly<Record<Exclude<Operation, 'CONNECT'>, string>> = {
  CREATE: 'CreateOptions',
  UPDATE: 'UpdateOptions',
  DELETE: 'DeleteOptions',
}

function optionsOf({ scope, operation, options }: Attributes): object | null {
  if (operation === 'CONNECT') return null
  const { query } = scope
  const type = { kind: OPTIONS[operation], apiVersion: 'meta.k8s.io/v1' }
  if (options !== undefined) return { ...type, ...options }
  const dryRun = query.get('dryRun') ?? []
  const texts = ['fieldManager', 'fieldValidation'].flatMap((name) => {
    const value = firstValue(query, name) ?? ''
    return value === '' ? [] : [[name, value] as const]
  })
  return { ...type, ...(dryRun.length > 0 && { dryRun }), ...Object.fromEntries(texts) }
}
