import type { RequestListener } from 'node:http'
import { text } from 'node:stream/consumers'

export function idToken(expiry: string): string {
  return `e30.${Buffer.from(JSON.stringify({ exp: Date.parse(expiry) / 1000 })).toString('base64url')}.c2ln`
}

export const REFRESHED_TOKEN: string = idToken('2200-01-01')

/**
 * An OIDC provider that accepts the refresh token `first`. The client id selects where the client secret must be sent:
 * `header`, `body`, or nowhere for `public`.
 */
export const identityProvider: RequestListener = async (request, response) => {
  const send = (status: number, body: object): void =>
    void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  if (request.url === '/realm/.well-known/openid-configuration') {
    return send(200, { token_endpoint: `https://${request.headers.host}/token` })
  }
  if (request.url !== '/token') return send(404, {})
  const form = Object.fromEntries(new URLSearchParams(await text(request)))
  const isAuthenticated =
    request.headers.authorization === `Basic ${btoa('header:secret')}` ||
    (form['client_id'] === 'body' && form['client_secret'] === 'secret') ||
    form['client_id'] === 'public'
  if (!isAuthenticated) return send(401, { error: 'invalid_client' })
  if (form['refresh_token'] !== 'first') return send(400, { error: 'invalid_grant' })
  send(200, { access_token: 'unused', token_type: 'Bearer', id_token: REFRESHED_TOKEN, refresh_token: 'second' })
}
