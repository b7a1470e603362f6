import type { KubeRequest } from './message.ts'

/**
 * The prefix of a subprotocol that carries a bearer token (`wsstream: bearerProtocolPrefix`). Browsers send the token
 * this way, because they cannot set headers on a WebSocket.
 */
const BEARER_PREFIX = 'base64url.bearer.authorization.k8s.io.'

/** Returns the WebSocket subprotocols that a request offers, except the one that carries a bearer token. */
export function offeredProtocols(headers: KubeRequest['headers']): string[] {
  return entries(headers).filter((name) => !name.startsWith(BEARER_PREFIX))
}

/** Returns the bearer token that a request sends as a WebSocket subprotocol. The token is still base64url-encoded. */
export function offeredToken(headers: KubeRequest['headers']): string | undefined {
  return entries(headers)
    .find((name) => name.startsWith(BEARER_PREFIX))
    ?.slice(BEARER_PREFIX.length)
}

function entries(headers: KubeRequest['headers']): string[] {
  return headers['sec-websocket-protocol']?.split(/\s*,\s*/).filter((name) => name !== '') ?? []
}
