import type { ObjectType } from '../../lib/cel/checker.ts'
import {
  boolType,
  dynType,
  intType,
  listType,
  mapType,
  stringType,
  structType,
  timestampType,
  type CelType,
} from '../../lib/cel/types.ts'

/*
 * What expressions in admission's objects can name (`apiserver: pkg/admission/plugin/cel: compile.go`).
 */

const objects = new Map<string, ObjectType>()

/** Types of objects by their names. */
export const objectTypes: ReadonlyMap<string, ObjectType> = objects

/** Makes a type of fields, one that holds a place for each. */
export function objectType(fields: Readonly<Record<string, CelType>>): ObjectType {
  return { fields: new Map(Object.entries(fields).map(([name, celType]) => [name, { type: { celType } }])) }
}

function object(name: string, fields: Readonly<Record<string, CelType>>): CelType {
  objects.set(`kubernetes.${name}`, objectType(fields))
  return structType(`kubernetes.${name}`)
}

const strings = listType(stringType)
const labels = mapType(stringType, stringType)

const kind = object('GroupVersionKind', { group: stringType, version: stringType, kind: stringType })
const resource = object('GroupVersionResource', { group: stringType, version: stringType, resource: stringType })

const request = object('AdmissionRequest', {
  kind,
  resource,
  subResource: stringType,
  requestKind: kind,
  requestResource: resource,
  requestSubResource: stringType,
  name: stringType,
  namespace: stringType,
  operation: stringType,
  userInfo: object('UserInfo', {
    username: stringType,
    uid: stringType,
    groups: strings,
    extra: mapType(stringType, strings),
  }),
  dryRun: boolType,
  options: dynType,
})

const namespaceObject = object('Namespace', {
  metadata: object('NamespaceMetadata', {
    name: stringType,
    generateName: stringType,
    namespace: stringType,
    labels,
    annotations: labels,
    // Upstream calls it so, which no value has.
    UID: stringType,
    creationTimestamp: timestampType,
    deletionGracePeriodSeconds: intType,
    deletionTimestamp: timestampType,
    generation: intType,
    resourceVersion: stringType,
    finalizers: strings,
  }),
  spec: object('NamespaceSpec', { finalizers: strings }),
  status: object('NamespaceStatus', {
    conditions: listType(
      object('NamespaceCondition', {
        status: stringType,
        type: stringType,
        lastTransitionTime: timestampType,
        message: stringType,
        reason: stringType,
      }),
    ),
    phase: stringType,
  }),
})

/** Variables of every expression. */
export const requestVariables: Readonly<Record<string, CelType>> = {
  object: dynType,
  oldObject: dynType,
  namespaceObject,
  request,
}

/** Variables of expressions that may ask the authorizer. */
export const authorizerVariables: Readonly<Record<string, CelType>> = {
  authorizer: structType('kubernetes.authorization.Authorizer'),
  'authorizer.requestResource': structType('kubernetes.authorization.ResourceCheck'),
}
