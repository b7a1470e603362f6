import { isLoopbackAddress, isLoopbackName, nameOf } from './loopback.ts'

/** Who may use the control paths over HTTP. */
export type ControlAccess = 'loopback' | 'anyone' | 'off'

/** What a control request says of where it goes to and comes from. */
interface ControlHeaders {
  readonly host?: string | undefined
  readonly origin?: string | undefined
  readonly 'sec-fetch-site'?: string | undefined
}

/**
 * Decides on one control request. `loopback` wants the connection and the Host header to be this machine's, and a
 * browser to say that the request is its user's or the server's own page's: no other page must freeze the server.
 */
export function mayControl(access: ControlAccess, remoteAddress: string, headers: ControlHeaders): boolean {
  if (access !== 'loopback') return access === 'anyone'
  const { host = '', origin, 'sec-fetch-site': site = 'none' } = headers
  if (!isLoopbackAddress(remoteAddress) || !isLoopbackName(nameOf(host))) return false
  return (origin === undefined || /^https?:\/\/(.*)$/.exec(origin)?.[1] === host) && /^(none|same-origin)$/.test(site)
}
