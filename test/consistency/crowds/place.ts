import type { KubeCache, KubeClient, KubeObject, ResourceClient, SessionOptions } from '@freshread/client'
import type { MockCluster } from './mock-cluster.ts'

export type ConfigMap = KubeObject & { data?: Record<string, string> }

/** What a place can use. The server is empty, and the client has the default options. */
export interface Scene {
  readonly cluster: MockCluster
  readonly kube: KubeClient
  readonly maps: ResourceClient<ConfigMap>
  readonly cache: KubeCache
  /** The number of callers. */
  readonly count: number
  /** Aborts when the run is over. */
  readonly signal: AbortSignal
}

/** One caller. It rejects if its result is wrong. */
export type Caller = (index: number) => Promise<unknown>

/** A place in which the client waits. */
export interface Place {
  readonly session?: SessionOptions
  /** How long the fault lasts, in milliseconds. Default 5,000. */
  readonly faultMs?: number
  /** Replaces the limit of the CPU ratio, with the reason. */
  readonly exception?: { readonly maxCpuRatio: number; readonly reason: string }
  /** The callers use real sockets, so they start together, and no fault holds them. */
  readonly usesSockets?: boolean
  /** Creates the objects, and starts the fault. */
  prepare(scene: Scene): Promise<Caller>
}

/** The size of a collection whose callers each list all of it. A size that grew with them would make any list quadratic. */
export const FEW = 10

export function nameOf(index: number): string {
  return `map-${index}`
}

export function configMap(index: number, namespace = 'default'): ConfigMap {
  const metadata = { name: nameOf(index), namespace, labels: { index: String(index) } }
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata }
}

export function configMaps(count: number): ConfigMap[] {
  return Array.from({ length: count }, (_, index) => configMap(index))
}

export function mapsOf(kube: KubeClient): ResourceClient<ConfigMap> {
  return kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
}

/** Changes one of the `FEW` objects. */
export function change(maps: ResourceClient<ConfigMap>, index: number): Promise<ConfigMap> {
  return maps.patch(nameOf(index % FEW), { data: { caller: String(index) } }, 'merge')
}

/** Throws unless `objects` includes `written`, or a later version of it. */
export function checkIncludes(objects: readonly (ConfigMap | undefined)[], written: ConfigMap): void {
  const { name, resourceVersion } = written.metadata!
  const found = objects.find((object) => object?.metadata?.name === name)?.metadata?.resourceVersion
  if (!(Number(found) >= Number(resourceVersion)))
    throw new Error(`Read ${name} at version ${found}, after writing version ${resourceVersion}`)
}
