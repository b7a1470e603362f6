import { memoize } from '../../lib/memoize.ts'

/**
 * Normalizes the host of a Host header or an origin as browsers do: lower case, no port, no trailing dot, and IP
 * addresses in canonical form. An IPv6 address keeps its brackets.
 */
export const nameOf: (host: string) => string = memoize(
  (host) => {
    const url = /[\s/?#@\\%]/.test(host) ? null : URL.parse(`http://${host}`)
    return (url?.hostname ?? host.toLowerCase()).replace(/\.$/, '')
  },
  { most: 100, longest: 300 },
)

/** Whether a host name, normalized by {@link nameOf}, always resolves to a loopback address. */
export function isLoopbackName(name: string): boolean {
  // The last pattern matches an IPv4-mapped IPv6 address in 127.0.0.0/8.
  return /^(.+\.)?localhost$/.test(name) || name === '[::1]' || isLoopbackIPv4(name) || /^\[::ffff:7f..:/.test(name)
}

/** Whether a socket's remote address is a loopback address. */
export function isLoopbackAddress(address: string): boolean {
  return address === '::1' || isLoopbackIPv4(address.startsWith('::ffff:') ? address.slice(7) : address)
}

function isLoopbackIPv4(text: string): boolean {
  return /^127(\.\d{1,3}){3}$/.test(text)
}
