import type * as types from '../../types.ts'

interface Kinds {
  Namespace: types.Namespace
  CustomResourceDefinition: types.CustomResourceDefinition
  ServiceAccount: types.ServiceAccount
  Role: types.Role
  RoleBinding: types.RoleBinding
  ClusterRole: types.ClusterRole
  ClusterRoleBinding: types.ClusterRoleBinding
  Issuer: { spec: Record<string, unknown> }
  Certificate: { spec: Record<string, unknown> }
  Service: types.Service
  Deployment: types.Deployment
  MutatingWebhookConfiguration: types.MutatingWebhookConfiguration
  ValidatingWebhookConfiguration: types.ValidatingWebhookConfiguration
}

/** One of the objects that `operatorManifests` returns. Comparing its `kind` narrows its type. */
export type OperatorManifest = {
  [Kind in keyof Kinds]: Kinds[Kind] & { apiVersion: string; kind: Kind; metadata: types.ObjectMeta & { name: string } }
}[keyof Kinds]

/** The name and namespace of the operator that the manifests install. */
export interface Installation {
  readonly name: string
  readonly namespace: string
}

export function labelsOf({ name }: Installation): Record<string, string> {
  return { 'app.kubernetes.io/name': name }
}

export function namespacedMetadata(operator: Installation, name: string = operator.name): OperatorManifest['metadata'] {
  return { name, namespace: operator.namespace, labels: labelsOf(operator) }
}

/**
 * Metadata for a cluster-scoped object. Its name includes the operator's namespace, so that it cannot collide with a
 * built-in role or a second installation.
 */
export function clusterMetadata(operator: Installation): OperatorManifest['metadata'] {
  return { name: `${operator.name}.${operator.namespace}`, labels: labelsOf(operator) }
}
