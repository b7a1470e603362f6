import type { KubeObject } from '@freshread/client'
import { METRICS_GROUP, METRICS_VERSION, parseUsage, usageAnnotation } from '../apiserver/resources/usage.ts'
import type { Cluster, ResourceUsage } from './cluster.ts'
import type { ClusterContext } from './framework/component.ts'
import { ignoreStatus } from './framework/errors.ts'
import type { ApiObject } from './framework/objects.ts'

export type UsageControl = Pick<Cluster, 'setPodUsage' | 'setNodeUsage'>

/**
 * Creates the APIService for `metrics.k8s.io`, and returns the methods that set pod and node usage. Usage is stored in
 * annotations, so any client can set it and snapshots include it.
 */
export function metricsServer(context: ClusterContext): UsageControl {
  context.onBootstrap(async () => {
    // Do not create the APIService in `chart` mode. Helm refuses to install the metrics-server chart if this APIService
    // already exists and the release does not own it.
    if (context.options.mode === 'chart') return
    const metadata = { name: `${METRICS_VERSION}.${METRICS_GROUP}` }
    const spec = { group: METRICS_GROUP, version: METRICS_VERSION, groupPriorityMinimum: 100, versionPriority: 100 }
    const services = context.client.resource<KubeObject & { spec: object }>(
      'apiregistration.k8s.io/v1',
      'apiservices',
      { namespace: '' },
    )
    await services.create({ metadata, spec }).catch(ignoreStatus(409))
  })
  return {
    async setPodUsage(name, options) {
      checkIsObject(options)
      const { namespace = 'default', container, ...usage } = options
      const pods = context.api('pods', namespace)
      const pod = await pods.get(name)
      const names = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].map((one) => one.name)
      if (container !== undefined && !names.includes(container)) {
        throw new TypeError(`Pod ${namespace}/${name} has no container "${container}"; it has ${names.join(', ')}`)
      }
      await pods.patch(name, usagePatch(pod, usageAnnotation(container ?? names[0]), usage))
    },
    async setNodeUsage(name, usage) {
      checkIsObject(usage)
      const nodes = context.api('nodes')
      await nodes.patch(name, usagePatch(await nodes.get(name), usageAnnotation(), usage))
    },
  }
}

function checkIsObject(usage: unknown): void {
  if (typeof usage === 'object' && usage !== null) return
  throw new TypeError(`Invalid usage ${String(usage)}: expected an object such as { cpu: '250m', memory: '64Mi' }`)
}

/** Builds the patch for a usage annotation. If `usage` omits CPU or memory, the current value is kept. */
function usagePatch({ metadata }: ApiObject, annotation: string, usage: ResourceUsage): object {
  const given = parseUsage(formatUsage(usage))
  const current = metadata.annotations?.[annotation]?.split(',') ?? []
  const merged = { ...Object.fromEntries(current.map((entry) => entry.trim().split('='))), ...given }
  return { metadata: { annotations: { [annotation]: formatUsage(merged) } } }
}

function formatUsage(usage: ResourceUsage): string {
  const given = Object.entries(usage).filter(([, value]) => value !== undefined)
  return given.map((entry) => entry.join('=')).join(',')
}
