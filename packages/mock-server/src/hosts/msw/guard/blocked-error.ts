/**
 * The error for a request that must not reach the network. `fetch` reports it as the cause of "fetch failed". Without the
 * code, a session would take that for an outage, and retry the request for a minute.
 */
export class BlockedError extends TypeError {
  /**
   * Under Jest, this class is not an instance of Node's own Error. `fetch` then recognizes it only by this name, and would
   * otherwise replace it with an error that has no code.
   */
  static override readonly name: string = 'Error'
  readonly code: string = 'ERR_REQUEST_BLOCKED'
}
