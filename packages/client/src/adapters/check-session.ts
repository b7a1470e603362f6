import { describeValue } from '../lib/validate.ts'
import type { Requester } from '../session/exchange.ts'

/** Rejects a missing session when the adapter is set up, rather than on its first request. */
export function checkSession(owner: string, session: Requester): void {
  if (typeof session?.request === 'function') return
  throw new TypeError(`${owner}: ${describeValue(session)} is not a session; pass a FreshReadSession`)
}
