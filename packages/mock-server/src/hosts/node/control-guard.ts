import { isLoopbackAddress, isLoopbackName, nameOf } from './loopback.ts'

/** Specifies which clients may use the control routes over HTTP. */
export type ControlAccess = 'loopback' | 'anyone' | 'off'

/** The request headers that the access check reads. */
interface ControlHeaders {
  readonly host?: string | undefined
  readonly origin?: string | undefined
  readonly 'sec-fetch-site'?: string | undefined
}

/**
 * Whether a request may use the control routes. With `loopback`, both the peer address and the Host header must be
 * loopback addresses or names. A browser's request must also be same-origin or user-initiated, so that other sites
 * cannot control the server.
 */
export function isControlAllowed(access: ControlAccess, remoteAddress: string, headers: ControlHeaders): boolean {
  if (access !== 'loopback') return access === 'anyone'
  const { host = '', origin, 'sec-fetch-site': site = 'none' } = headers
  if (!isLoopbackAddress(remoteAddress) || !isLoopbackName(nameOf(host))) return false
  return (origin === undefined || /^https?:\/\/(.*)$/.exec(origin)?.[1] === host) && /^(none|same-origin)$/.test(site)
}
