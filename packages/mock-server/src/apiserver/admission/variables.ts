import type { KubeObject } from '@freshread/core'
import type { AuthorizationAttributes } from '../../lib/auth/attributes.ts'
import { AccessValue, type Authorizer } from '../../lib/cel/authorizer-values.ts'
import type { Value } from '../../lib/cel/values.ts'
import { untypedValue } from '../expressions/json-value.ts'
import type { Fields } from '../resources/fields.ts'
import { admissionRequest, type Attributes, type VersionedWrite } from './attributes.ts'

/** Returns the variables that CEL expressions can reference (`apiserver: pkg/admission/plugin/cel: activation.go`). */
export function variablesOf(
  attributes: Attributes,
  write: VersionedWrite,
  params: KubeObject | undefined,
  authorizer: Authorizer,
): ReadonlyMap<string, Value> {
  const { scope, name, namespace, subresource, namespaceObject } = attributes
  const question: AuthorizationAttributes = {
    user: scope.user,
    verb: '',
    group: '',
    version: '*',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
    path: '',
  }
  const { group, resource: plural } = scope.resource
  const own = { ...question, group, resource: plural, subresource, namespace, name }
  return new Map<string, Value>([
    ['object', untypedValue(write.object)],
    ['oldObject', untypedValue(write.current)],
    ['request', untypedValue(admissionRequest(attributes, write))],
    ['namespaceObject', untypedValue(namespaceObject && visibleNamespace(namespaceObject))],
    ['params', untypedValue(params)],
    ['authorizer', new AccessValue('Authorizer', question, authorizer)],
    ['authorizer.requestResource', new AccessValue('ResourceCheck', own, authorizer)],
  ])
}

/** Returns the `namespaceObject` that expressions see, which has no managedFields or ownerReferences. */
function visibleNamespace(namespace: KubeObject): Fields {
  const { managedFields: _managed, ownerReferences: _owners, ...metadata } = namespace.metadata
  return { metadata, spec: namespace['spec'], status: namespace['status'] }
}
