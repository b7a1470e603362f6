import { closerOf } from '../lib/closer.ts'
import { describeValue } from '../lib/validate.ts'
import type { Requester } from '../session/internal.ts'

/**
 * Rejects a missing, misplaced or foreign session when the adapter is set up, rather than on its first request.
 *
 * @param earlier the arguments that precede the session
 */
export function checkSession(owner: string, session: Requester, ...earlier: unknown[]): void {
  if (earlier.some((argument) => 'exportPins' in Object(argument) && 'toToken' in Object(argument))) {
    const position = earlier.length === 1 ? 'second' : 'third'
    throw new TypeError(`${owner}: the arguments are in the wrong order; pass the session as the ${position} argument`)
  }
  if (typeof session?.request !== 'function') {
    const client = owner === 'attachFreshRead' ? ', or a client from connect()' : ''
    throw new TypeError(`${owner}: ${describeValue(session)} is not a session; pass a FreshReadSession${client}`)
  }
  closerOf(session)
}
