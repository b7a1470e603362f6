import { checkOptionNames } from '@freshread/core/apiserver'

/** The longest delay that `setTimeout` supports. */
const MAX_DELAY_MS = 2 ** 31 - 1

/** @throws TypeError if `ms` is not a valid delay */
export function checkDelay(method: string, ms: unknown, name = 'ms'): void {
  if (typeof ms === 'number' && ms >= 0 && ms <= MAX_DELAY_MS) return
  throw new TypeError(
    `${method}: ${name} must be a number of milliseconds from 0 to ${MAX_DELAY_MS}, got ${String(ms)}`,
  )
}

/**
 * Throws a TypeError for options or a filter function after a method's last parameter. Any other value passes, because
 * `map` and `forEach` pass an index to their callback.
 */
export function checkNoOptions(method: string, extra: unknown, remedy: string): void {
  if (typeof extra === 'function') throw new TypeError(`${method}: unexpected function argument; ${remedy}`)
  if (typeof extra === 'object' && extra !== null) checkOptionNames(method, extra, {}, () => remedy)
}
