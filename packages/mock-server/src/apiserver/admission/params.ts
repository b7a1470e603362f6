import type { KubeObject } from '@freshread/core'
import { matchesSelector } from '../resources/label-selector.ts'
import { fieldsAt, stringAt, type Fields } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import { labelsOf } from '../registry/validation/labels.ts'
import type { Attributes } from './attributes.ts'

/** Thrown for a policy or a binding that does not fit the cluster. */
export class ConfigurationError extends Error {}

/** The resource that a policy takes its parameters from; throws where none is served. */
export function paramResource({ scope }: Attributes, paramKind: Fields): Resource {
  const [apiVersion, kind] = [stringAt(paramKind, 'apiVersion'), stringAt(paramKind, 'kind')]
  const slash = apiVersion.indexOf('/')
  const group = apiVersion.slice(0, Math.max(0, slash))
  const found = scope.host.registry.findKind(group, apiVersion.slice(slash + 1), kind)
  if (found !== undefined) return found
  throw new ConfigurationError(`failed to find resource referenced by paramKind: '${apiVersion}, Kind=${kind}'`)
}

/** The objects that a binding refers to, one evaluation each; none skips the policy (`CollectParams`). */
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
  const found =
    name === ''
      ? (await host.lookupAll(group, plural, namespace)).filter((object) =>
          matchesSelector(fieldsAt(ref, 'selector'), labelsOf(object)),
        )
      : [await host.lookup(group, plural, namespace, name)].filter((object) => object !== undefined)
  if (found.length === 0 && stringAt(ref, 'parameterNotFoundAction') === 'Deny') {
    throw new ConfigurationError('no params found for policy binding with `Deny` parameterNotFoundAction')
  }
  return found.map((object) => resource.fromStorage(object))
}
