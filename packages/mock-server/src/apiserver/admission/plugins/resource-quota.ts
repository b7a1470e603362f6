import type { KubeObject } from '@freshread/core'
import { copyJSON } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { quotaCovers, quotaLimits, quotaUsage } from '../../registry/quota.ts'
import { noteUpdate } from '../../patch/field-owners.ts'
import { fieldsAt, mapAt } from '../../resources/fields.ts'
import { keyOf } from '../../resources/storage-key.ts'
import type { QuotaUsage } from '../../resources/strategy.ts'
import type { RequestScope } from '../../request/scope.ts'
import { refusal, subresourceOf, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'

/**
 * Charges writes to the ResourceQuotas of their namespace, and rejects writes that exceed one
 * (`apiserver: pkg/admission/plugin/resourcequota`). Admission only increases usage; the quota controller decreases it.
 */
export const resourceQuota: AdmissionPlugin = {
  operations: ['CREATE', 'UPDATE'],
  validate: (write) => (isCounted(write) ? charge(write) : undefined),
}

function isCounted(write: AdmissionWrite): boolean {
  const { resource, namespace, host } = write.scope
  const { quota } = resource.strategy
  if (!host.admissionObjects.any('resourcequotas')) return false
  if (!resource.namespaced || namespace === '' || quota === false || !resource.verbs.includes('get')) return false
  const subresource = subresourceOf(write)
  const { object, current } = write
  if (quota?.changes === undefined || current === undefined) return current === undefined && subresource === ''
  return quota.changes(object!, current, subresource)
}

/** The usage that a write adds to a quota. */
interface Charge {
  readonly quota: KubeObject
  readonly usage: QuotaUsage
}

async function charge(write: AdmissionWrite): Promise<void> {
  const { resource, namespace, host } = write.scope
  const quotas = await host.lookupAll('', 'resourcequotas', namespace)
  if (quotas.length === 0) return
  const [object, current] = [write.object!, write.current]
  const concerned = quotas.filter((quota) => {
    const hard = quotaLimits(quota, resource)
    if (hard.length === 0 || !quotaCovers(quota, resource, object)) return false
    const { name } = quota.metadata
    const missing = resource.strategy.quota ? resource.strategy.quota.missing?.(object, hard) : undefined
    if (missing !== undefined) throw refusal(write, `failed quota: ${name}: ${missing}`)
    const used = mapAt(fieldsAt(quota, 'status'), 'used')
    if (hard.some((entry) => used[entry] === undefined))
      throw refusal(write, `status unknown for quota: ${name}, resources: ${[...hard].sort().join(',')}`)
    return true
  })
  if (concerned.length === 0) return
  const now = host.clock.now()
  const usage = quotaUsage(resource, object, now)
  const growth = current && growthOf(usage, quotaUsage(resource, current, now))
  const charges = concerned.map((quota): Charge => {
    const counted = growth !== undefined && quotaCovers(quota, resource, current!)
    return { quota, usage: counted ? growth : usage }
  })
  for (const { quota, usage } of charges) checkRoom(write, quota, usage)
  if (write.dryRun) return
  for (const one of charges) await store(write, one)
}

function growthOf(usage: QuotaUsage, before: QuotaUsage): QuotaUsage {
  const entries = Object.entries(usage).map(([name, amount]) => {
    const growth = before[name] === undefined ? amount : amount.subtract(before[name])
    return [name, growth.nano < 0n ? Quantity.zero() : growth] as const
  })
  return Object.fromEntries(entries)
}

/**
 * Returns the sorted resource names, such as `requests.cpu`, that are non-zero in `usage` and have a hard limit in
 * `quota`.
 */
function countedOf(quota: KubeObject, usage: QuotaUsage): string[] {
  const hard = mapAt(fieldsAt(quota, 'status'), 'hard')
  return Object.keys(usage)
    .filter((entry) => hard[entry] !== undefined && usage[entry]!.nano !== 0n)
    .sort()
}

function checkRoom(write: AdmissionWrite, quota: KubeObject, usage: QuotaUsage): void {
  // A status update reports usage that already exists, so it is never rejected.
  if (subresourceOf(write) === 'status') return
  const status = fieldsAt(quota, 'status')
  const [hard, used] = [mapAt(status, 'hard'), mapAt(status, 'used')]
  const amount = (of: Readonly<Record<string, string>>, entry: string): Quantity => Quantity.parse(of[entry] ?? '0')
  const exceeded = countedOf(quota, usage).filter(
    (entry) => amount(used, entry).add(usage[entry]!).compare(amount(hard, entry)) > 0,
  )
  if (exceeded.length === 0) return
  const list = (value: (entry: string) => unknown): string =>
    exceeded.map((entry) => `${entry}=${String(value(entry))}`).join(',')
  const parts = [
    `exceeded quota: ${quota.metadata.name}`,
    `requested: ${list((entry) => usage[entry])}`,
    `used: ${list((entry) => amount(used, entry))}`,
    `limited: ${list((entry) => amount(hard, entry))}`,
  ]
  throw refusal(write, parts.join(', '))
}

/**
 * Adds the charge to the quota's `status.used`. Checks the limit again, because concurrent writes may have exhausted the
 * quota.
 */
async function store(write: AdmissionWrite, { quota, usage }: Charge): Promise<void> {
  const entries = countedOf(quota, usage)
  if (entries.length === 0) return
  const { scope } = write
  const { host } = scope
  const resource = host.registry.find('', 'v1', 'resourcequotas')!
  const quotaScope: RequestScope = { ...scope, resource, subresource: resource.subresources.get('status') }
  const stored = await host
    .storageOf(resource)
    .guaranteedUpdate(keyOf(resource, scope.namespace, quota.metadata.name!), {
      signal: scope.signal,
      tryUpdate(current) {
        const now = current!.object
        checkRoom(write, now, usage)
        const status = fieldsAt(now, 'status') ?? {}
        const used = { ...mapAt(status, 'used') }
        for (const entry of entries)
          used[entry] = Quantity.parse(used[entry] ?? '0')
            .add(usage[entry]!)
            .toString()
        const changed = copyJSON({ ...now, status: { ...status, used } })
        return { object: noteUpdate(quotaScope, now, changed, 'kube-apiserver') }
      },
    })
  await host.afterWrite(resource, stored.object, false)
}
