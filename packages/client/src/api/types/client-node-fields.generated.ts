// Generated from the models of @kubernetes/client-node by `pnpm generate types`. Do not edit.
import { type Fields, MICRO_TIME } from './model-fields.ts'

const V1JSONSchemaProps: Fields = { ref: '$ref', schema: '$schema', allOf: { '*': () => V1JSONSchemaProps }, anyOf: { '*': () => V1JSONSchemaProps }, _default: 'default', definitions: { '*': () => V1JSONSchemaProps }, _enum: 'enum', not: () => V1JSONSchemaProps, oneOf: { '*': () => V1JSONSchemaProps }, patternProperties: { '*': () => V1JSONSchemaProps }, properties: { '*': () => V1JSONSchemaProps }, x_kubernetes_embedded_resource: 'x-kubernetes-embedded-resource', x_kubernetes_int_or_string: 'x-kubernetes-int-or-string', x_kubernetes_list_map_keys: 'x-kubernetes-list-map-keys', x_kubernetes_list_type: 'x-kubernetes-list-type', x_kubernetes_map_type: 'x-kubernetes-map-type', x_kubernetes_preserve_unknown_fields: 'x-kubernetes-preserve-unknown-fields', x_kubernetes_validations: 'x-kubernetes-validations' }

/** By `group/plural`, for all versions of the resource. */
export const CLIENT_NODE_FIELDS: Readonly<Record<string, Fields>> = {
  '/events': { eventTime: MICRO_TIME, series: { lastObservedTime: MICRO_TIME } },
  '/limitranges': { spec: { limits: { '*': { _default: 'default' } } } },
  'events.k8s.io/events': { eventTime: MICRO_TIME, series: { lastObservedTime: MICRO_TIME } },
  'networking.k8s.io/networkpolicies': { spec: { ingress: { '*': { _from: 'from' } } } },
  'apiextensions.k8s.io/customresourcedefinitions': { spec: { versions: { '*': { schema: { openAPIV3Schema: () => V1JSONSchemaProps } } } } },
  'coordination.k8s.io/leases': { spec: { acquireTime: MICRO_TIME, renewTime: MICRO_TIME } },
  'resource.k8s.io/resourceslices': { spec: { devices: { '*': { attributes: { '*': { _int: 'int' } }, capacity: { '*': { requestPolicy: { _default: 'default' } } }, basic: { attributes: { '*': { _int: 'int' } }, capacity: { '*': { requestPolicy: { _default: 'default' } } } } } } } },
  'coordination.k8s.io/leasecandidates': { spec: { pingTime: MICRO_TIME, renewTime: MICRO_TIME } },
}
