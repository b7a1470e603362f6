import { KVError, type Clock } from '@freshread/core'
import { untilAborted } from '@freshread/core/apiserver'

const TIMEOUT_MS = 2_000

/** Limits a control's call to storage, because an etcd client waits a minute for a member that is down. */
export async function withStorageTimeout<T>(clock: Clock, call: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const late = new AbortController()
  const silent = new KVError('unavailable', 'storage is not responding')
  const timer = clock.setTimeout(() => late.abort(silent), TIMEOUT_MS)
  try {
    return await untilAborted(call(late.signal), late.signal)
  } finally {
    clock.clearTimeout(timer)
  }
}
