import { invalid, type FieldError } from '@freshread/core/apiserver'
import { isIpv4Mapped, parseIp, printIp } from '../go/net.ts'

/** An IP address, parsed. */
export interface IPAddress {
  readonly family: 'IPv4' | 'IPv6'
  readonly value: bigint
  /** Whether it was written as an IPv4-mapped IPv6 address, such as `::ffff:1.2.3.4`. */
  readonly mapped: boolean
}

/** Parses an IP address, and allows leading zeros in IPv4 octets (`ParseIPSloppy`). Returns `undefined` if it is invalid. */
export function parseIP(text: string): IPAddress | undefined {
  const parsed = parseIp(text, true)
  if (parsed === undefined) return undefined
  const mapped = isIpv4Mapped(parsed)
  const bytes = mapped ? parsed.slice(12) : parsed
  const value = bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  return { family: bytes.length === 4 ? 'IPv4' : 'IPv6', value, mapped }
}

function hasLeadingZeros(text: string): boolean {
  return /(^|[.:])0\d+(\.|$)/.test(text.includes('.') ? text.slice(text.lastIndexOf(':') + 1) : '')
}

/** Prints an address in its canonical form (RFC 5952). */
export function formatIP(address: IPAddress): string {
  const length = bitsOf(address) / 8
  return printIp(Array.from({ length }, (_, i) => Number((address.value >> BigInt(8 * (length - 1 - i))) & 255n)))
}

export function isIPv6(text: string): boolean {
  return parseIP(text)?.family === 'IPv6'
}

/** Whether the addresses include both IPv4 and IPv6 (`IsDualStackIPStrings`). */
export function isDualStack(addresses: readonly string[]): boolean {
  const families = new Set(addresses.map((text) => parseIP(text)?.family))
  return families.has('IPv4') && families.has('IPv6')
}

/**
 * Validates an IP address in a field that predates strict IP validation (`IsValidIPForLegacyField`). The values in
 * `existing` come from the stored object, and are accepted even if they are invalid.
 */
export function validateIP(path: string, text: string, existing: readonly string[] = []): FieldError[] {
  if (existing.includes(text)) return []
  const address = parseIP(text)
  if (address === undefined)
    return [invalid(path, text, 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)')]
  if (hasLeadingZeros(text)) return [invalid(path, text, 'must not have leading 0s')]
  return address.mapped ? [invalid(path, text, 'must not be an IPv4-mapped IPv6 address')] : []
}

/** Returns a warning for an IPv6 address that is not in RFC 5952 canonical form (`GetWarningsForIP`). */
export function ipWarnings(path: string, text: string): string[] {
  const address = parseIP(text)
  if (address?.family !== 'IPv6' || formatIP(address) === text) return []
  return [`${path}: IPv6 address "${text}" should be in RFC 5952 canonical format ("${formatIP(address)}")`]
}

/** Like {@link ipWarnings}, for a CIDR (`GetWarningsForCIDR`). */
export function networkWarnings(path: string, text: string): string[] {
  const network = parseCIDR(text)
  if (network?.address.family !== 'IPv6') return []
  const canonical = `${formatIP(network.address)}/${network.length}`
  if (canonical === text) return []
  return [`${path}: IPv6 CIDR value "${text}" should be in RFC 5952 canonical format ("${canonical}")`]
}

/** Validates an IP address, and requires its canonical form (`IsValidIP`). */
export function validateCanonicalIP(path: string, text: string): FieldError[] {
  const errors = validateIP(path, text)
  if (errors.length > 0) return errors
  const canonical = formatIP(parseIP(text)!)
  return canonical === text ? [] : [invalid(path, text, `must be in canonical form ("${canonical}")`)]
}

/**
 * Validates a CIDR in a field that predates strict CIDR validation (`IsValidCIDRForLegacyField`). The values in
 * `existing` come from the stored object, and are accepted even if they are invalid.
 */
export function validateCIDR(path: string, text: string, existing: readonly string[] = []): FieldError[] {
  if (existing.includes(text)) return []
  const network = parseCIDR(text)
  if (network === undefined) {
    return [invalid(path, text, 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)')]
  }
  const [address, length] = text.split('/') as [string, string]
  if (hasLeadingZeros(address) || /^0\d/.test(length))
    return [invalid(path, text, 'must not have leading 0s in IP or prefix length')]
  if (network.address.mapped) return [invalid(path, text, 'must not have an IPv4-mapped IPv6 address')]
  if (network.address.value !== maskOf(network))
    return [invalid(path, text, 'must not have bits set beyond the prefix length')]
  return []
}

/** Validates a CIDR, and requires its canonical form (`IsValidCIDR`). */
export function validateCanonicalCIDR(path: string, text: string): FieldError[] {
  const errors = validateCIDR(path, text)
  if (errors.length > 0) return errors
  const { address, length } = parseCIDR(text)!
  const canonical = `${formatIP(address)}/${length}`
  return canonical === text ? [] : [invalid(path, text, `must be in canonical form ("${canonical}")`)]
}

/** A parsed CIDR. The address may have host bits set. */
export interface Network {
  readonly address: IPAddress
  readonly length: number
}

export function parseCIDR(text: string): Network | undefined {
  const match = /^([^/]+)\/(\d+)$/.exec(text)
  if (match === null) return undefined
  const address = parseIP(match[1]!)
  if (address === undefined) return undefined
  let length = Number(match[2])
  if (length > (address.family === 'IPv4' && !address.mapped ? 32 : 128)) return undefined
  if (address.mapped) length = Math.max(0, length - 96)
  return { address, length }
}

function bitsOf(address: IPAddress): number {
  return address.family === 'IPv4' ? 32 : 128
}

/** The first address of a network. */
function maskOf(network: Network): bigint {
  const rest = BigInt(bitsOf(network.address) - network.length)
  return (network.address.value >> rest) << rest
}

/** Whether `inner` lies within `outer` and is smaller. */
export function isStrictSubnet(inner: Network, outer: Network): boolean {
  if (inner.address.family !== outer.address.family || inner.length <= outer.length) return false
  const rest = BigInt(bitsOf(outer.address) - outer.length)
  return inner.address.value >> rest === outer.address.value >> rest
}

/** Rejects an endpoint address that is unspecified, loopback or link-local (`ValidateEndpointIP`). */
export function validateEndpointIP(path: string, text: string): FieldError[] {
  const address = parseIP(text)
  if (address === undefined) return [invalid(path, text, 'must be a valid IP address')]
  const { value } = address
  const v4 = address.family === 'IPv4'
  const errors: FieldError[] = []
  if (value === 0n) errors.push(invalid(path, text, `may not be unspecified (${text})`))
  if (v4 ? value >> 24n === 127n : value === 1n) {
    errors.push(invalid(path, text, 'may not be in the loopback range (127.0.0.0/8, ::1/128)'))
  }
  if (v4 ? value >> 16n === 0xa9fen : value >> 118n === 0x3fan) {
    errors.push(invalid(path, text, 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'))
  }
  if (v4 ? value >> 8n === 0xe00000n : ((value >> 112n) & 0xff0fn) === 0xff02n) {
    errors.push(invalid(path, text, 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'))
  }
  return errors
}

/** Validates an interface address in canonical CIDR form, such as `10.9.8.7/24` (`IsValidInterfaceAddress`). */
export function validateInterfaceAddress(path: string, text: string): FieldError[] {
  const network = parseCIDR(text)
  if (network === undefined) {
    return [invalid(path, text, 'must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)')]
  }
  const canonical = `${formatIP(network.address)}/${network.length}`
  return canonical === text ? [] : [invalid(path, text, `must be in canonical form ("${canonical}")`)]
}
