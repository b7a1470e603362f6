import type { KubeObject } from '@freshread/core'
import { invalid, newInternalError } from '@freshread/core/apiserver'
import { fieldsAt, listAt, stringsAt } from '../../resources/fields.ts'
import { addressIn, allocationOrder, parseServiceRange, type ServiceRange } from '../../resources/service-ranges.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { specOf } from '../common.ts'
import { formatIP, parseIP } from '../../../lib/validation/ip.ts'
import { rejectInvalid } from './service-ip-families.ts'
import type { ServiceTransaction } from './service-transaction.ts'

/**
 * Allocates one cluster IP for each of the Service's IP families (`allocClusterIPs`).
 *
 * @param alreadyAllocated the number of families, from the start of `ipFamilies`, that already have an IP
 */
export async function allocateClusterIPs(transaction: ServiceTransaction, alreadyAllocated: number): Promise<void> {
  const { service, context } = transaction
  const spec = specOf(service)
  const requested = stringsAt(spec, 'clusterIPs')
  const families = stringsAt(spec, 'ipFamilies')
  if (spec['type'] === 'ExternalName' || requested[0] === 'None' || families.length <= alreadyAllocated) return
  const addresses = families.map((_, i) => requested[i] ?? '')
  for (let i = alreadyAllocated; i < families.length; i++) {
    const ranges = await readyRanges(context, families[i]!)
    const ip = addresses[i]!
    const reason = ip === '' ? undefined : await allocateRequested(transaction, ranges, ip)
    if (reason !== undefined)
      rejectInvalid(service, [invalid('spec.clusterIPs', addresses, `failed to allocate IP ${ip}: ${reason}`)])
    addresses[i] ||= await allocateNext(transaction, ranges)
  }
  spec['clusterIP'] = addresses[0]
  spec['clusterIPs'] = addresses
}

/**
 * Returns the ranges to allocate cluster IPs from: the default range, then those of the other ready ServiceCIDRs. As in
 * kube-apiserver, the stored `kubernetes` ServiceCIDR takes precedence over `--service-cluster-ip-range`.
 */
async function readyRanges(context: StrategyContext, family: string): Promise<ServiceRange[]> {
  const stored = await context.lookupAll('networking.k8s.io', 'servicecidrs', '')
  const ofFamily = (range: ServiceRange): boolean => range.family === family
  const rangesOf = (object: KubeObject): ServiceRange[] =>
    stringsAt(specOf(object), 'cidrs')
      .flatMap((cidr) => parseServiceRange(cidr) ?? [])
      .filter(ofFamily)
  const primary = stored.find((object) => object.metadata.name === 'kubernetes' && rangesOf(object).length > 0)
  const defaults =
    primary === undefined ? context.serviceRanges.filter(ofFamily) : [primary].filter(isReady).flatMap(rangesOf)
  return [...defaults, ...stored.filter((object) => object !== primary && isReady(object)).flatMap(rangesOf)]
}

function isReady(serviceCIDR: KubeObject): boolean {
  const ready = listAt(fieldsAt(serviceCIDR, 'status'), 'conditions').find(({ type }) => type === 'Ready')
  return serviceCIDR.metadata.deletionTimestamp == null && (ready === undefined || ready['status'] === 'True')
}

/** Allocates the cluster IP that the client requested. Returns an error message if the IP is not available. */
async function allocateRequested(
  transaction: ServiceTransaction,
  ranges: readonly ServiceRange[],
  ip: string,
): Promise<string | undefined> {
  const { dryRun } = transaction.context
  const address = parseIP(ip)
  if (address === undefined) return 'not a valid IP address'
  if (!transaction.isRestore && !ranges.some(({ first, last }) => address.value >= first && address.value <= last)) {
    return dryRun && ranges[0] !== undefined
      ? `the provided IP (${ip}) is not in the valid range. The range of valid IPs is ${ranges[0].cidr}`
      : 'the provided network does not match the current range'
  }
  return dryRun || (await transaction.allocate(formatIP(address))) ? undefined : 'provided IP is already allocated'
}

async function allocateNext(transaction: ServiceTransaction, ranges: readonly ServiceRange[]): Promise<string> {
  for (const range of ranges) {
    // A dry run allocates nothing. Like upstream, return the range's network address as a placeholder.
    if (transaction.context.dryRun) return addressIn(range, range.first - 1n)
    const ip = await transaction.allocateNext(allocationOrder(range))
    if (ip !== undefined) return ip
  }
  throw newInternalError(
    `failed to allocate a serviceIP for Service "${transaction.service.metadata.name}": range is full`,
  )
}
