/*
 * Simulates a connection that breaks before the response headers arrive. `KubeServer.handle()` never rejects, so it
 * returns a response with `isLost: true` instead. Each host (HTTP server, MSW or `fetch`) turns that response into its own
 * kind of network error.
 */
import type { KubeResponse } from '../../apiserver/wire/message.ts'

/** The `reason` that the journal records for a request whose connection was broken. */
export const NO_RESPONSE = 'NoResponse'

/** The message has the form `Failed to fetch (…)`, so that libraries such as p-retry and ky recognize a network error. */
const MESSAGE = 'Failed to fetch (an injected fault breaks this connection)'

/**
 * The response that marks a broken connection. A host that ignores `isLost` sends this response as a 502, as a proxy
 * would. Like a broken connection, a 502 leaves open whether the request took effect.
 */
export const LOST_RESPONSE: KubeResponse = {
  isLost: true,
  status: 502,
  headers: { 'content-type': 'application/json' },
  body: { start: (sink) => sink.fail(connectionLost()), drain() {}, cancel() {} },
}

const errors = new WeakSet<object>()

/** The error of `fetch` when a connection closes without a response. */
export function connectionLost(message: string = MESSAGE): TypeError {
  const error = new TypeError(message, { cause: Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }) })
  errors.add(error)
  return error
}

/** Whether an error came from {@link connectionLost}. */
export function isConnectionLost(error: unknown): boolean {
  return errors.has(error as object)
}

/** Returns the response, or throws {@link connectionLost} if it is marked as lost. */
export function unlessLost(response: KubeResponse): KubeResponse {
  if (response.isLost === true) throw connectionLost()
  return response
}
