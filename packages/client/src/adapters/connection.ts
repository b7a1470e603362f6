// What a `KubeClient` lends to the application's own HTTP library. It is described here, so that an adapter's bundle
// need not include that class.
import type { LinkedSignal } from '../lib/any-signal.ts'
import { sharedState } from '../lib/shared-state.ts'
import { fieldsOf } from '../lib/thrown.ts'
import type { RequestOptions } from '../session/internal.ts'
import type { TransportResponse } from './http-transport.ts'

/** A client's server, credentials and connections, without its session or its deadline. */
export interface Connection {
  readonly baseURL: string
  /** The options that the client was given for its calls. */
  readonly defaults: RequestOptions
  /** Whether every caller's request has the same credentials, so that callers can share a response. */
  readonly isShareable: boolean
  /** Looks up a header that the client adds. It may select the cluster or the user. */
  header(name: string): unknown
  /** @throws TypeError for a URL outside `baseURL`, or a header that authenticates or impersonates */
  check(url: string, headerNames: readonly string[]): void
  /** Returns a signal that also aborts when the client closes. The caller must release it. */
  follow(signal: AbortSignal | undefined): LinkedSignal
  /** Returns the sender for the attempts of one call. */
  open(): ConnectionCall
}

export interface ConnectionCall {
  /** Loads the credentials for the next `send`, and resolves to whether that succeeded. If not, that `send` rejects. */
  readonly login: ((signal: AbortSignal | undefined) => Promise<boolean>) | undefined
  /** Sends one attempt, and once more after a 401. If nothing was sent, the error is marked as a login's. */
  send(input: string | Request, init: RequestInit | undefined): Promise<TransportResponse>
}

/** The connection behind each client's `fetch`. */
export const connections: WeakMap<object, Connection> = /* @__PURE__ */ sharedState('connections', () => new WeakMap())

/** Returns `undefined` unless `client` is a `KubeClient`. */
export function connectionOf(client: unknown): Connection | undefined {
  return connections.get(fieldsOf(client).fetch as object)
}
