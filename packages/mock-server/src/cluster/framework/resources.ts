import type { ResourceClient } from '@freshread/client'
import type * as objects from './objects.ts'

/** The object type of each built-in resource that components use. */
export interface ResourceTypes {
  certificatesigningrequests: objects.CertificateSigningRequest
  configmaps: objects.ConfigMap
  controllerrevisions: objects.ControllerRevision
  cronjobs: objects.CronJob
  daemonsets: objects.DaemonSet
  deployments: objects.Deployment
  endpoints: objects.Endpoints
  endpointslices: objects.EndpointSlice
  jobs: objects.Job
  namespaces: objects.Namespace
  nodes: objects.Node
  persistentvolumeclaims: objects.PersistentVolumeClaim
  persistentvolumes: objects.PersistentVolume
  poddisruptionbudgets: objects.PodDisruptionBudget
  pods: objects.Pod
  replicasets: objects.ReplicaSet
  replicationcontrollers: objects.ReplicationController
  secrets: objects.Secret
  serviceaccounts: objects.ServiceAccount
  services: objects.Service
  statefulsets: objects.StatefulSet
  storageclasses: objects.StorageClass
}

export type ResourceName = keyof ResourceTypes

export const API_VERSIONS: Readonly<Record<ResourceName, string>> = {
  certificatesigningrequests: 'certificates.k8s.io/v1',
  configmaps: 'v1',
  controllerrevisions: 'apps/v1',
  cronjobs: 'batch/v1',
  daemonsets: 'apps/v1',
  deployments: 'apps/v1',
  endpoints: 'v1',
  endpointslices: 'discovery.k8s.io/v1',
  jobs: 'batch/v1',
  namespaces: 'v1',
  nodes: 'v1',
  persistentvolumeclaims: 'v1',
  persistentvolumes: 'v1',
  poddisruptionbudgets: 'policy/v1',
  pods: 'v1',
  replicasets: 'apps/v1',
  replicationcontrollers: 'v1',
  secrets: 'v1',
  serviceaccounts: 'v1',
  services: 'v1',
  statefulsets: 'apps/v1',
  storageclasses: 'storage.k8s.io/v1',
}

/** A resource client whose `create` accepts an object without the fields that the server sets. */
export type Api<T extends objects.ApiObject> = { create(object: objects.Draft<T>): Promise<T> } & ResourceClient<T>
