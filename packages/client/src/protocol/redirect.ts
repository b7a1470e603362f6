import { type HeaderLookup, headerValue } from './headers.ts'
import { baseUrl } from './request-path.ts'

const REDIRECTS = [301, 302, 303, 307, 308]

/** The number of redirects after which fetch gives up. */
export const MAX_REDIRECTS = 20

/** The target of a redirect, or `undefined` for another response or an invalid `Location`. */
export function redirectTarget(response: { status: number; headers: HeaderLookup }, url: string): URL | undefined {
  const location = REDIRECTS.includes(response.status) && headerValue(response.headers, 'location')
  try {
    return location ? new URL(location, new URL(url, baseUrl())) : undefined
  } catch {
    return undefined
  }
}

export function isWrite(method: string): boolean {
  return !/^(GET|HEAD|OPTIONS)$/i.test(method)
}

/** Whether an HTTP client that follows this redirect replaces a write with a GET. */
export function turnsIntoGet(status: number, method: string): boolean {
  return status === 303 ? isWrite(method) : status < 303 && /^POST$/i.test(method)
}
