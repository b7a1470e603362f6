import { invalid, newInternalError } from '@freshread/core/apiserver'
import { listAt, numberAt, type Fields } from '../../resources/fields.ts'
import { specOf } from '../common.ts'
import { needsHealthCheck } from '../validation/service.ts'
import { rejectInvalid } from './service-ip-families.ts'
import type { ServiceTransaction } from './service-transaction.ts'

/** The first and last port of kube-apiserver's default `--service-node-port-range`. */
const FIRST_PORT = 30000
const LAST_PORT = 32767
/**
 * Automatic allocation skips this many ports at the start of the range until all others are in use. That keeps the
 * skipped ports free for Services that request a specific port (`calculateRangeOffset`).
 */
const STATIC_PORTS = 86

export const hasNodePorts = (spec: Fields): boolean => spec['type'] === 'NodePort' || spec['type'] === 'LoadBalancer'

/** Allocates the node port that the client requested. Returns an error message if the port is not available. */
async function tryAllocate(port: number, transaction: ServiceTransaction): Promise<string | undefined> {
  if (!transaction.context.dryRun && !transaction.isRestore && (port < FIRST_PORT || port > LAST_PORT)) {
    return `provided port is not in the valid range. The range of valid ports is ${FIRST_PORT}-${LAST_PORT}`
  }
  return (await transaction.allocate(port)) ? undefined : 'provided port is already allocated'
}

function* allocationOrder(): Generator<number> {
  const count = LAST_PORT - FIRST_PORT + 1
  for (let i = 0; i < count; i++) yield FIRST_PORT + ((STATIC_PORTS + i) % count)
}

async function allocateNext(transaction: ServiceTransaction): Promise<number> {
  const port = await transaction.allocateNext(allocationOrder())
  if (port === undefined) throw newInternalError('failed to allocate a nodePort: range is full')
  return port
}

function wantsNodePorts(spec: Fields): boolean {
  return (
    spec['type'] === 'NodePort' || (spec['type'] === 'LoadBalancer' && spec['allocateLoadBalancerNodePorts'] !== false)
  )
}

/** Allocates all node ports of a new Service. */
export async function allocatePorts(transaction: ServiceTransaction): Promise<void> {
  const spec = specOf(transaction.service)
  if (hasNodePorts(spec)) {
    // Entries with the same port number but different protocols share one node port.
    const byPort = new Map<number, number>()
    const ports = listAt(spec, 'ports')
    for (const [i, port] of ports.entries()) {
      const own = numberAt(port, 'nodePort') ?? 0
      if (own === 0 && !wantsNodePorts(spec)) continue
      const number = numberAt(port, 'port') ?? 0
      const shared = byPort.get(number)
      if (shared === undefined) {
        const requested = ports.find((other) => other['port'] === number && numberAt(other, 'nodePort'))
        const wanted = numberAt(requested, 'nodePort')
        if (wanted !== undefined) await allocateRequested(i, wanted, transaction)
        port['nodePort'] = wanted ?? (await allocateNext(transaction))
        byPort.set(number, port['nodePort'] as number)
      } else if (own === 0) port['nodePort'] = shared
      else if (own !== shared) await allocateRequested(i, own, transaction)
    }
  }
  if (needsHealthCheck(spec)) await allocateHealthCheck(spec, transaction)
}

async function allocateRequested(index: number, port: number, transaction: ServiceTransaction): Promise<void> {
  const error = await tryAllocate(port, transaction)
  if (error !== undefined) rejectInvalid(transaction.service, [invalid(`spec.ports[${index}].nodePort`, port, error)])
}

async function allocateHealthCheck(spec: Fields, transaction: ServiceTransaction): Promise<void> {
  const wanted = numberAt(spec, 'healthCheckNodePort') ?? 0
  if (wanted === 0) {
    spec['healthCheckNodePort'] = await allocateNext(transaction)
    return
  }
  const error = await tryAllocate(wanted, transaction)
  if (error !== undefined)
    throw newInternalError(`failed to allocate requested HealthCheck NodePort ${wanted}: ${error}`)
}

/** Allocates the node ports that an update adds. */
export async function allocateChangedPorts(before: Fields, transaction: ServiceTransaction): Promise<void> {
  const spec = specOf(transaction.service)
  if (hasNodePorts(spec)) {
    const old = new Set(listAt(before, 'ports').map((port) => numberAt(port, 'nodePort')))
    const fresh = new Set<number>()
    for (const [i, port] of listAt(spec, 'ports').entries()) {
      const own = numberAt(port, 'nodePort') ?? 0
      if (own === 0) {
        if (wantsNodePorts(spec)) port['nodePort'] = await allocateNext(transaction)
      } else if (!old.has(own) && !fresh.has(own)) {
        await allocateRequested(i, own, transaction)
        fresh.add(own)
      }
    }
  }
  if (!needsHealthCheck(before) && needsHealthCheck(spec)) await allocateHealthCheck(spec, transaction)
}
