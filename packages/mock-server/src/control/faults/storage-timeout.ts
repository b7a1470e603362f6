import { KVError, type Clock } from '@freshread/core'
import { untilAborted } from '@freshread/core/apiserver'

const TIMEOUT_MS = 2_000

/**
 * Fails a control operation's storage call after a short timeout. The etcd client would otherwise wait a minute for a
 * member that is down.
 */
export async function withStorageTimeout<T>(clock: Clock, call: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const timeout = new AbortController()
  const timeoutError = new KVError('unavailable', 'storage is not responding')
  const timer = clock.setTimeout(() => timeout.abort(timeoutError), TIMEOUT_MS)
  try {
    return await untilAborted(call(timeout.signal), timeout.signal)
  } finally {
    clock.clearTimeout(timer)
  }
}
