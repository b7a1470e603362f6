import { formatIP, parseCIDR, type IPAddress } from '../../lib/validation/ip.ts'

/** kube-apiserver's default for `--service-cluster-ip-range`. */
export const DEFAULT_SERVICE_RANGE = '10.0.0.0/24'

/** The addresses of a CIDR that Services can use. */
export interface ServiceRange {
  readonly cidr: string
  readonly family: IPAddress['family']
  readonly size: bigint
  readonly first: bigint
  readonly last: bigint
}

/**
 * Parses a CIDR as a Service range. Returns undefined if the CIDR is invalid, or if it is larger than an IPv6 /64,
 * because upstream cannot allocate from such a range.
 */
export function parseServiceRange(text: string): ServiceRange | undefined {
  const network = parseCIDR(text)
  if (network === undefined) return undefined
  const { family, value } = network.address
  const hostBits = (family === 'IPv4' ? 32 : 128) - network.length
  if (hostBits > 64) return undefined
  const size = 1n << BigInt(hostBits)
  const base = value - (value % size)
  // Exclude the IPv4 broadcast address from the range. IPv6 has no broadcast address.
  const last = base + size - (family === 'IPv4' ? 2n : 1n)
  return { cidr: `${addressIn({ family }, base)}/${network.length}`, family, size, first: base + 1n, last }
}

/** Parses `--service-cluster-ip-range`: one CIDR per IP family, primary first. Returns undefined if it is invalid. */
export function parseClusterRanges(text: string): ServiceRange[] | undefined {
  const cidrs = text.split(',')
  const ranges = cidrs.flatMap((cidr) => parseServiceRange(cidr.trim()) ?? []).filter(({ size }) => size >= 8n)
  return new Set(ranges.map(({ family }) => family)).size === cidrs.length ? ranges : undefined
}

export function addressIn({ family }: Pick<ServiceRange, 'family'>, value: bigint): string {
  return formatIP({ family, value, mapped: false })
}

/**
 * Yields a range's addresses in allocation order. The lowest addresses come last, so that they stay free for Services
 * that request a specific IP (upstream's `calculateRangeOffset`).
 */
export function* allocationOrder(range: ServiceRange): Generator<string> {
  const { size, first, last } = range
  const offset = size <= 16n ? 0n : BigInt(Math.min(Math.max(Number(size) / 16, 16), 256))
  const count = last - first + 1n
  for (let i = 0n; i < count; i++) yield addressIn(range, first + ((offset + i) % count))
}
