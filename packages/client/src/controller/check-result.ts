/** The names that ask for another run. `requeued` and `requeueCount` only report something. */
const REQUEUE = /^(requeue$|requeue_?(after|in|ms|delay)|retry_?after)/i

/**
 * Throws if a reconciler's result asks for a requeue with an unsupported field, such as Go's `requeueAfter`. It would
 * otherwise count as a success, so the key would not run again, and a finalizer would be removed.
 *
 * @param reconciler the function's name, for the message
 */
export function checkResult(reconciler: string, result: unknown): void {
  if (typeof result !== 'object' || result === null || Reflect.get(result, 'requeueAfterMs') !== undefined) return
  const key = Object.keys(result).find((name) => REQUEUE.test(name) && Reflect.get(result, name))
  if (!key) return
  throw new TypeError(`${reconciler} returned the unsupported { ${key} }. To run again, return { requeueAfterMs }`)
}
