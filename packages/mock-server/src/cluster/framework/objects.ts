// client-node is a development dependency: public types must not refer to this file.
import type * as k8s from '@kubernetes/client-node'

/** A client-node model as JSON, where timestamps are strings. */
export type Json<T> = T extends Date ? string : T extends object ? { [K in keyof T]: Json<T[K]> } : T

export type ObjectMeta = Json<k8s.V1ObjectMeta> & {
  name: string
  uid: string
  resourceVersion: string
  creationTimestamp: string
}

/** Any object as the server returns it. */
export interface ApiObject {
  apiVersion: string
  kind: string
  metadata: ObjectMeta
}

/** The server always fills in `spec` and `status`, for kinds that have them. */
type Stored<T> = ApiObject &
  Json<Omit<T, keyof ApiObject | 'spec' | 'status'> & Required<Pick<T, keyof T & ('spec' | 'status')>>>

/** An object that is about to be created. */
export type Draft<T extends ApiObject> = Partial<Omit<T, 'metadata'>> & { metadata: Partial<ObjectMeta> }

export type ConfigMap = Stored<k8s.V1ConfigMap>
export type ControllerRevision = Stored<k8s.V1ControllerRevision>
export type CronJob = Stored<k8s.V1CronJob>
export type CustomResourceDefinition = Stored<k8s.V1CustomResourceDefinition>
export type DaemonSet = Stored<k8s.V1DaemonSet>
export type Deployment = Stored<k8s.V1Deployment>
export type Endpoints = Stored<k8s.V1Endpoints>
export type EndpointSlice = Stored<k8s.V1EndpointSlice>
export type Job = Stored<k8s.V1Job>
export type Namespace = Stored<k8s.V1Namespace>
export type Node = Stored<k8s.V1Node>
export type PersistentVolumeClaim = Stored<k8s.V1PersistentVolumeClaim>
export type PersistentVolume = Stored<k8s.V1PersistentVolume>
export type PodDisruptionBudget = Stored<k8s.V1PodDisruptionBudget>
export type Pod = Stored<k8s.V1Pod>
export type ReplicaSet = Stored<k8s.V1ReplicaSet>
export type ReplicationController = Stored<k8s.V1ReplicationController>
export type Secret = Stored<k8s.V1Secret>
export type ServiceAccount = Stored<k8s.V1ServiceAccount>
export type Service = Stored<k8s.V1Service>
export type StatefulSet = Stored<k8s.V1StatefulSet>
export type StorageClass = Stored<k8s.V1StorageClass>

export type Container = Json<k8s.V1Container>
export type LabelSelector = Json<k8s.V1LabelSelector>
export type NodeSelector = Json<k8s.V1NodeSelector>
export type OwnerReference = Json<k8s.V1OwnerReference>
export type PodAffinityTerm = Json<k8s.V1PodAffinityTerm>
export type PodCondition = Json<k8s.V1PodCondition>
export type PodSpec = Json<k8s.V1PodSpec>
export type Taint = Json<k8s.V1Taint>
export type Toleration = Json<k8s.V1Toleration>

/** The work queue key of an object: `namespace/name`, or `/name` if it is cluster-scoped. */
export function keyOf({ metadata }: ApiObject): string {
  return `${metadata.namespace ?? ''}/${metadata.name}`
}

/** Formats milliseconds since the epoch as a Kubernetes timestamp, which has whole seconds. */
export function timestamp(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19)}Z`
}

/** Whether all containers have stopped for good. */
export function isPodTerminal({ status }: Pod): boolean {
  return status.phase === 'Succeeded' || status.phase === 'Failed'
}

/** Whether the object has the condition `type` with status True. */
export function hasCondition(
  object: { readonly status?: { readonly conditions?: readonly { type: string; status: string }[] } },
  type: string,
): boolean {
  return object.status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false
}
