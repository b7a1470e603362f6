/**
 * The error for a request that must not reach the network. `fetch` reports it as the cause of "fetch failed". Without the
 * code, a session would take that for an outage, and retry the request for a minute.
 */
export class BlockedError extends TypeError {
  readonly code: string = 'ERR_REQUEST_BLOCKED'
}
