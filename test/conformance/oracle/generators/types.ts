import type { Sources } from '../sources.ts'
import { resources } from './resources.ts'
import { schemas } from './schemas.ts'

const PREFIX = 'io.k8s.'
const META = 'apimachinery.pkg.apis.meta.v1'

/** OpenAPI components that the server never decodes into a Go type. */
const NEVER_DECODED = new Set([`${META}.Patch`, `${META}.WatchEvent`])

/** The option types of writes. The server decodes them from the query string, and they are not OpenAPI components. */
const OPTIONS = ['CreateOptions', 'UpdateOptions', 'PatchOptions'].map((name) => `${META}.${name}`)

/** Describes the Go types of all served kinds, as the JSON decoder sees them. */
export async function goTypes(sources: Sources): Promise<unknown> {
  const components = Object.keys(await schemas(sources))
    .filter((name) => name.startsWith(PREFIX))
    .map((name) => name.slice(PREFIX.length))
    .filter((name) => !NEVER_DECODED.has(name))
  return sources.facts('types', { names: [...components, ...OPTIONS] })
}

/** The server's internal Go types whose values are printed in full in error messages. */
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
  'core.PersistentVolumeClaimSpec',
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
  'rbac.Subject',
  'resource.ResourceClaimTemplateSpec',
  'storage.CSINodeDriver',
  'storagemigration.StorageVersionMigrationSpec',
]

export function internalTypes(sources: Sources): Promise<unknown> {
  return sources.facts('internal', { names: SHOWN_IN_ERRORS })
}

/** Returns the kinds of the API versions that the server still registers but does not serve. */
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
