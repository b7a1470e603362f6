import type * as k8s from '@freshread/client/types'

export type ObjectMeta = k8s.ObjectMeta & {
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

/** An object of type `T` as the server returns it. If the kind has `spec` or `status`, the server always sets them. */
type Stored<T> = ApiObject &
  Omit<T, keyof ApiObject | 'spec' | 'status'> &
  Required<Pick<T, keyof T & ('spec' | 'status')>>

/** An object that is about to be created. */
export type Draft<T extends ApiObject> = Partial<Omit<T, 'metadata'>> & { metadata: Partial<ObjectMeta> }

export type CertificateSigningRequest = Stored<k8s.CertificateSigningRequest>
export type ConfigMap = Stored<k8s.ConfigMap>
export type ControllerRevision = Stored<k8s.ControllerRevision> & { revision: number }
export type CronJob = Stored<k8s.CronJob>
export type CustomResourceDefinition = Stored<k8s.CustomResourceDefinition>
export type DaemonSet = Stored<k8s.DaemonSet>
export type Deployment = Stored<k8s.Deployment>
export type Endpoints = Stored<k8s.Endpoints>
export type EndpointSlice = Stored<k8s.EndpointSlice>
export type Job = Stored<k8s.Job>
export type Namespace = Stored<k8s.Namespace>
export type Node = Stored<k8s.Node>
export type PersistentVolumeClaim = Stored<k8s.PersistentVolumeClaim>
export type PersistentVolume = Stored<k8s.PersistentVolume>
export type PodDisruptionBudget = Stored<k8s.PodDisruptionBudget>
export type Pod = Stored<k8s.Pod>
export type ReplicaSet = Stored<k8s.ReplicaSet>
export type ReplicationController = Stored<k8s.ReplicationController>
export type Secret = Stored<k8s.Secret>
export type ServiceAccount = Stored<k8s.ServiceAccount>
export type Service = Stored<k8s.Service>
export type StatefulSet = Stored<k8s.StatefulSet>
export type StorageClass = Stored<k8s.StorageClass>

export type Container = k8s.Container
export type LabelSelector = k8s.LabelSelector
export type NodeSelector = k8s.NodeSelector
export type OwnerReference = k8s.OwnerReference
export type PodAffinityTerm = k8s.PodAffinityTerm
export type PodCondition = k8s.PodCondition
export type PodSpec = k8s.PodSpec
export type Taint = k8s.Taint
export type Toleration = k8s.Toleration

/** The work queue key of an object: `namespace/name`, or `/name` if it is cluster-scoped. */
export function keyOf({ metadata }: ApiObject): string {
  return `${metadata.namespace ?? ''}/${metadata.name}`
}

export function isPodTerminal({ status }: Pod): boolean {
  return status.phase === 'Succeeded' || status.phase === 'Failed'
}
