import { unescape } from 'node:querystring'

export function basicAuth(username = '', password = ''): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`
}

/** The header value for the `user:password@` of a URL, if it has one. */
export function basicAuthOf({ username, password }: URL): string | undefined {
  return username || password ? basicAuth(unescape(username), unescape(password)) : undefined
}
