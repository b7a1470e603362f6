import { StoredValue, type Clock, type KubeObject, type KV } from '@freshread/core'
import data from '../../../data/bootstrap.json' with { type: 'json' }
import { memoize } from '../../lib/memoize.ts'
import type { MutableRegistry } from './mutable-registry.ts'
import { keyOf } from './storage-key.ts'
import type { Identifiers } from './identifiers.ts'
import { timestamp } from './system-fields.ts'
import { newClaim } from './service-claims.ts'
import { addressIn, type ServiceRange } from './service-ranges.ts'

/**
 * Returns a function that creates copies of objects recorded from a real server, with current timestamps and new uids.
 * Nested values are shared between calls, so callers must not mutate the copies.
 */
export function newObjects(recorded: () => unknown): (clock: Clock, identifiers: Identifiers) => KubeObject[] {
  let template: string | undefined
  const objectsAt = memoize(
    (now) => {
      template ??= JSON.stringify(recorded())
      const text = template.replaceAll('"$now"', `"${now}"`).replaceAll('"$today"', `"${now.slice(0, 10)}"`)
      return (JSON.parse(text) as KubeObject[]).map((object) => {
        const managedFields = (object.metadata.managedFields ?? []).map(
          ({ manager, operation, apiVersion, ...rest }) => ({
            manager: manager!,
            operation: operation!,
            apiVersion: apiVersion!,
            time: now,
            ...rest,
          }),
        )
        return { ...object, metadata: { ...object.metadata, uid: '', creationTimestamp: now, managedFields } }
      })
    },
    { most: 1, longest: 20 },
  )
  return (clock, identifiers) =>
    objectsAt(timestamp(clock)).map((object) => ({
      ...object,
      metadata: { ...object.metadata, uid: identifiers.uid(object.kind!, object.metadata) },
    }))
}

/**
 * The initial objects of a new server, in the order in which kube-apiserver creates them: the four namespaces, the
 * `kubernetes` Service and its IPAddress, PriorityClasses, FlowSchemas and APIServices.
 */
const bootstrapObjects: (clock: Clock, identifiers: Identifiers) => KubeObject[] = newObjects(() => data)

/** The names of the mandatory FlowSchemas and PriorityLevelConfigurations. */
const MANDATORY = new Set(['exempt', 'catch-all'])

/** Returns the fixed spec of a mandatory flow control object (`pkg/apis/flowcontrol/internalbootstrap`). */
export function mandatorySpec(
  kind: 'FlowSchema' | 'PriorityLevelConfiguration',
  name: string,
): Readonly<Record<string, unknown>> | undefined {
  if (!MANDATORY.has(name)) return undefined
  const found = (data as unknown as readonly KubeObject[]).find(
    (object) => object.kind === kind && object.metadata.name === name,
  )
  return found?.['spec'] as Readonly<Record<string, unknown>> | undefined
}

/**
 * Writes the initial objects if storage has no namespaces yet. It bypasses the API, because these objects must exist
 * before the server handles requests.
 */
export async function bootstrap(
  kv: KV,
  registry: MutableRegistry,
  clock: Clock,
  identifiers: Identifiers,
  ranges: readonly ServiceRange[],
): Promise<void> {
  const { count } = await kv.range({ start: '/registry/namespaces/', end: '/registry/namespaces0', countOnly: true })
  if (count > 0) return
  await storeMissing(
    kv,
    registry,
    bootstrapObjects(clock, identifiers).map((object) => inRanges(object, ranges, clock, identifiers)),
  )
}

/**
 * Updates the addresses in an initial object to match `--service-cluster-ip-range`. The ServiceCIDR gets the configured
 * ranges. The `kubernetes` Service and its IPAddress get the first address of the primary range.
 */
function inRanges(
  object: KubeObject,
  ranges: readonly ServiceRange[],
  clock: Clock,
  identifiers: Identifiers,
): KubeObject {
  if (object.kind === 'ServiceCIDR') return { ...object, spec: { cidrs: ranges.map(({ cidr }) => cidr) } }
  if (object.kind !== 'Service' && object.kind !== 'IPAddress') return object
  const primary = ranges[0]!
  const ip = addressIn(primary, primary.first)
  if (object.kind === 'IPAddress')
    return newClaim(ip, { metadata: { namespace: 'default', name: 'kubernetes' } }, clock, identifiers)
  return {
    ...object,
    spec: { ...(object['spec'] as object), clusterIP: ip, clusterIPs: [ip], ipFamilies: [primary.family] },
  }
}

/** Writes objects directly to storage, and skips any that already exist. */
export async function storeMissing(kv: KV, registry: MutableRegistry, objects: readonly KubeObject[]): Promise<void> {
  for (const object of objects) {
    const { apiVersion = '', kind = '', metadata } = object
    const slash = apiVersion.indexOf('/')
    const resource = registry.findKind(apiVersion.slice(0, Math.max(0, slash)), apiVersion.slice(slash + 1), kind)!
    const key = `/registry${keyOf(resource, metadata.namespace ?? '', metadata.name!)}`
    // Another replica may be writing the same object. `expectedRevision: 0` makes this write a no-op if the key exists.
    await kv.txn({ key, expectedRevision: 0, put: StoredValue.fromObject(object) })
  }
}
