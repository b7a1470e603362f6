import type { Sources } from '../sources.ts'
import { resources } from './resources.ts'
import { schemas } from './schemas.ts'

const PREFIX = 'io.k8s.'
const META = 'apimachinery.pkg.apis.meta.v1'

/** Components of OpenAPI that no typed decoder reads. */
const NEVER_DECODED = new Set([`${META}.Patch`, `${META}.WatchEvent`])

/** Query parameters of writes: read as objects, and no components. */
const OPTIONS = ['CreateOptions', 'UpdateOptions', 'PatchOptions'].map((name) => `${META}.${name}`)

/** How Go's JSON decoder sees the types of everything served. */
export async function goTypes(sources: Sources): Promise<unknown> {
  const components = Object.keys(await schemas(sources))
    .filter((name) => name.startsWith(PREFIX))
    .map((name) => name.slice(PREFIX.length))
    .filter((name) => !NEVER_DECODED.has(name))
  return sources.facts('types', { names: [...components, ...OPTIONS] })
}

/** The types of the server's internal version whose values appear whole in its errors. */
const SHOWN_IN_ERRORS = [
  'apps.DaemonSetUpdateStrategy',
  'apps.DeploymentStrategy',
  'apps.StatefulSetUpdateStrategy',
  'autoscaling.HorizontalPodAutoscalerBehavior',
  'batch.PodFailurePolicy',
  'batch.SuccessPolicy',
  'certificates.PodCertificateRequestSpec',
  'core.EndpointAddress',
  'core.EventSource',
  'core.LimitRangeItem',
  'core.NodeAddress',
  'core.PersistentVolumeClaim',
  'core.PersistentVolumeSource',
  'core.PodTemplateSpec',
  'core.ScopeSelector',
  'core.ServicePort',
  'core.Taint',
  'core.VolumeNodeAffinity',
  'flowcontrol.FlowSchemaSpec',
  'flowcontrol.PriorityLevelConfigurationSpec',
  'networking.IngressBackend',
  'networking.IngressClassParametersReference',
  'policy.PodDisruptionBudgetSpec',
  'rbac.RoleRef',
  'rbac.Subject',
  'resource.ResourceClaimTemplateSpec',
  'storage.CSINodeDriver',
  'storagemigration.StorageVersionMigrationSpec',
]

export function internalTypes(sources: Sources): Promise<unknown> {
  return sources.facts('internal', { names: SHOWN_IN_ERRORS })
}

/** Kinds of versions that the server still knows and serves no more. */
export async function unservedKinds(sources: Sources): Promise<unknown> {
  const { lists } = await resources(sources)
  const served = new Set(Object.values(lists).map(({ groupVersion }) => groupVersion))
  const known = await sources.facts<Readonly<Record<string, readonly string[]>>>('kinds')
  return Object.fromEntries(
    Object.entries(known)
      .filter(([version]) => !served.has(version))
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  )
}

/** The protobuf messages of every kind served. */
export async function protobufMessages(sources: Sources): Promise<unknown> {
  const { lists } = await resources(sources)
  return sources.facts('protobuf', { names: Object.values(lists).map(({ groupVersion }) => groupVersion) })
}
