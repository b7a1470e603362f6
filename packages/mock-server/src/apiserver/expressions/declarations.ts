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
 * Declares the variables and types that admission expressions can reference
 * (`apiserver: pkg/admission/plugin/cel: compile.go`).
 */

const objects = new Map<string, ObjectType>()

/** The declared object types by name. */
export const objectTypes: ReadonlyMap<string, ObjectType> = objects

/** Creates an object type with the given fields. */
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
    // Upstream's CEL type spells this field `UID`, although the field in an actual Namespace is `uid`.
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

/** The variables that every expression can reference. */
export const requestVariables: Readonly<Record<string, CelType>> = {
  object: dynType,
  oldObject: dynType,
  namespaceObject,
  request,
}

/** The additional variables of expressions that can use the authorizer. */
export const authorizerVariables: Readonly<Record<string, CelType>> = {
  authorizer: structType('kubernetes.authorization.Authorizer'),
  'authorizer.requestResource': structType('kubernetes.authorization.ResourceCheck'),
}
