import { memoize } from '../../lib/memoize.ts'

/**
 * The name or address in a Host header or an origin as browsers write it: without port and final dot, in lower case, the
 * shortest form of an address; IPv6 keeps its brackets.
 */
export const nameOf: (host: string) => string = memoize(
  (host) => {
    const url = /[\s/?#@\\%]/.test(host) ? null : URL.parse(`http://${host}`)
    return (url?.hostname ?? host.toLowerCase()).replace(/\.$/, '')
  },
  { most: 100, longest: 300 },
)

/** Whether a name, as {@link nameOf} gives it, always leads to the machine it is used on. */
export function isLoopbackName(name: string): boolean {
  // The last is an address of IPv4 within one of IPv6.
  return /^(.+\.)?localhost$/.test(name) || name === '[::1]' || isLoopbackIPv4(name) || /^\[::ffff:7f..:/.test(name)
}

/** Whether the address of a connection's other end is this machine's own. */
export function isLoopbackAddress(address: string): boolean {
  return address === '::1' || isLoopbackIPv4(address.startsWith('::ffff:') ? address.slice(7) : address)
}

function isLoopbackIPv4(text: string): boolean {
  return /^127(\.\d{1,3}){3}$/.test(text)
}
