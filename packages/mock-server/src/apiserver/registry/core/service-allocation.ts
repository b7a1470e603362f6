import type { KubeObject } from '@freshread/core'
import { assign, isSet, listAt, numberAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { specOf } from '../common.ts'
import { needsHealthCheck } from '../validation/service.ts'
import { allocateClusterIPs } from './service-cluster-ips.ts'
import { initFamilies } from './service-ip-families.ts'
import { allocateChangedPorts, allocatePorts, hasNodePorts } from './service-node-ports.ts'
import { allocatedValues, ServiceTransaction } from './service-transaction.ts'

const transactions = new WeakMap<KubeObject, ServiceTransaction>()

function begin(
  object: KubeObject,
  current: KubeObject | undefined,
  context: StrategyContext,
  isRestore = false,
): ServiceTransaction {
  const transaction = new ServiceTransaction(object, current, context, isRestore)
  transactions.set(object, transaction)
  return transaction
}

/**
 * Allocates a new Service's cluster IPs and node ports (`registry/core/service/storage: alloc.go`). Throws a 422 if a
 * requested value is invalid or in use, and a 500 if a range is full.
 */
export async function allocateForCreate(object: KubeObject, context: StrategyContext): Promise<void> {
  normalizeClusterIPs(specOf(object), {})
  initFamilies(object, undefined, context)
  const transaction = begin(object, undefined, context)
  await allocateClusterIPs(transaction, 0)
  await allocatePorts(transaction)
}

/** Keeps a Service's allocated IPs and ports, and allocates any that the update adds. */
export async function allocateForUpdate(
  object: KubeObject,
  current: KubeObject,
  context: StrategyContext,
): Promise<void> {
  const [spec, before] = [specOf(object), specOf(current)]
  keepAllocated(spec, before)
  normalizeClusterIPs(spec, before)
  initFamilies(object, current, context)
  const transaction = begin(object, current, context)
  await allocateClusterIPs(transaction, stringsAt(before, 'clusterIPs').length)
  await allocateChangedPorts(before, transaction)
}

/**
 * Allocates the cluster IPs and node ports of a Service that is restored with `server.load()`. The Service keeps the IPs
 * and ports that it specifies, even if they are outside this cluster's ranges. Missing ones are allocated as usual.
 */
export async function allocateForRestore(
  object: KubeObject,
  current: KubeObject | undefined,
  context: StrategyContext,
): Promise<void> {
  const spec = specOf(object)
  normalizeClusterIPs(spec, {})
  if (current !== undefined) keepAllocated(spec, specOf(current))
  if (!['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'].every((name) => isSet(spec, name)))
    initFamilies(object, undefined, context)
  const transaction = begin(object, current, context, true)
  await allocateClusterIPs(transaction, 0)
  await allocatePorts(transaction)
}

/** Commits a write's IP and port allocations if the Service was stored, and reverts them otherwise. */
export async function finishAllocation(object: KubeObject, stored: boolean): Promise<void> {
  await transactions.get(object)?.finish(stored)
  transactions.delete(object)
}

/** Releases the IPs and ports of a deleted Service. */
export function releaseAllocated(object: KubeObject, context: StrategyContext): Promise<void> {
  return context.serviceClaims.release(allocatedValues(object), object)
}

const hasAddress = (spec: Fields): boolean => spec['type'] !== 'ExternalName'

/**
 * Copies the stored cluster IPs and node ports into an update that omits them, so that the Service keeps them
 * (`patchAllocatedValues`).
 */
function keepAllocated(spec: Fields, before: Fields): void {
  if (hasAddress(before) && hasAddress(spec)) {
    if (stringAt(spec, 'clusterIP') === '') assign(spec, 'clusterIP', before['clusterIP'])
    if (stringsAt(spec, 'clusterIPs').length === 0) assign(spec, 'clusterIPs', before['clusterIPs'])
  }
  if (hasNodePorts(before) && hasNodePorts(spec)) {
    const byName = new Map(
      listAt(before, 'ports').map((port) => [stringAt(port, 'name'), numberAt(port, 'nodePort') ?? 0]),
    )
    const used = new Set(listAt(spec, 'ports').map((port) => numberAt(port, 'nodePort') ?? 0))
    for (const port of listAt(spec, 'ports')) {
      const old = byName.get(stringAt(port, 'name')) ?? 0
      if (!numberAt(port, 'nodePort') && old !== 0 && !used.has(old)) port['nodePort'] = old
    }
  }
  if (needsHealthCheck(before) && needsHealthCheck(spec) && !numberAt(spec, 'healthCheckNodePort')) {
    assign(spec, 'healthCheckNodePort', before['healthCheckNodePort'])
  }
}

/** If `clusterIP` changed but `clusterIPs` did not, updates `clusterIPs` to match (`normalizeClusterIPs`). */
function normalizeClusterIPs(spec: Fields, before: Fields): void {
  const [now, old] = [stringAt(spec, 'clusterIP'), stringAt(before, 'clusterIP')]
  if (now === old) return
  const same = JSON.stringify(stringsAt(spec, 'clusterIPs')) === JSON.stringify(stringsAt(before, 'clusterIPs'))
  if (same) assign(spec, 'clusterIPs', now === '' ? undefined : [now])
}
