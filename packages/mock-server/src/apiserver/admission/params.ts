import type { KubeObject } from '@freshread/core'
import { matchesSelector } from '../resources/label-selector.ts'
import { fieldsAt, stringAt, type Fields } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import { labelsOf } from '../metadata/labels.ts'
import { groupVersion } from '../resources/group-version.ts'
import type { Attributes } from './attributes.ts'
import { ConversionError, convertCustom } from './versioned-write.ts'

/** Thrown when the `paramKind` of a policy or the `paramRef` of a binding cannot be resolved. */
export class ConfigurationError extends Error {}

/** Returns the resource that a policy's `paramKind` names. Throws if the server does not serve that kind. */
export function paramResource({ scope }: Attributes, paramKind: Fields): Resource {
  const [apiVersion, kind] = [stringAt(paramKind, 'apiVersion'), stringAt(paramKind, 'kind')]
  const slash = apiVersion.indexOf('/')
  const group = apiVersion.slice(0, Math.max(0, slash))
  const found = scope.host.registry.findKind(group, apiVersion.slice(slash + 1), kind)
  if (found !== undefined) return found
  throw new ConfigurationError(`failed to find resource referenced by paramKind: '${apiVersion}, Kind=${kind}'`)
}

/** Returns the parameter objects of a binding (`CollectParams`). The policy is evaluated once for each of them. */
export async function collectParams(
  attributes: Attributes,
  resource: Resource,
  ref: Fields,
): Promise<readonly KubeObject[]> {
  const { host } = attributes.scope
  let namespace = stringAt(ref, 'namespace')
  if (resource.namespaced) namespace ||= attributes.namespace
  else if (namespace !== '')
    throw new ConfigurationError('paramRef.namespace must not be provided for a cluster-scoped `paramKind`')
  if (resource.namespaced && namespace === '') {
    const text = 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources'
    throw new ConfigurationError(text)
  }
  const { group, resource: plural } = resource
  const name = stringAt(ref, 'name')
  const stored =
    name === ''
      ? await host.lookupAll(group, plural, namespace)
      : [await host.lookup(group, plural, namespace, name)].filter((object) => object !== undefined)
  // Apply the selector after the conversion, because a conversion webhook can change labels.
  const found = (await Promise.all(stored.map((object) => readParam(attributes, resource, object)))).filter(
    (object) => name !== '' || matchesSelector(fieldsAt(ref, 'selector'), labelsOf(object)),
  )
  if (found.length === 0 && stringAt(ref, 'parameterNotFoundAction') === 'Deny') {
    throw new ConfigurationError('no params found for policy binding with `Deny` parameterNotFoundAction')
  }
  return found
}

/** Converts a stored parameter object to the version that the policy's `paramKind` names. */
async function readParam({ scope }: Attributes, resource: Resource, stored: KubeObject): Promise<KubeObject> {
  const { conversion, kind } = resource
  try {
    return resource.fromStorage(conversion ? await convertCustom(scope, conversion.read(stored), resource) : stored)
  } catch (error) {
    if (!(error instanceof ConversionError)) throw error
    // Upstream reads parameters from an informer, which never syncs if the conversion fails. Report the same error.
    const paramKind = `&ParamKind{APIVersion:${groupVersion(resource)},Kind:${kind},}`
    throw new ConfigurationError(`paramKind kind \`${paramKind}\` not yet synced to use for admission`)
  }
}
