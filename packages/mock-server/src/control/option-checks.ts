/** The longest delay that `setTimeout` supports. */
const MAX_DELAY_MS = 2 ** 31 - 1

/** @throws TypeError if `ms` is not a valid delay */
export function checkDelay(method: string, ms: unknown, name = 'ms'): void {
  if (typeof ms === 'number' && ms >= 0 && ms <= MAX_DELAY_MS) return
  throw new TypeError(
    `${method}: ${name} must be a number of milliseconds from 0 to ${MAX_DELAY_MS}, got ${String(ms)}`,
  )
}

/** @throws TypeError if `given` is not an object, or has an unknown field */
export function checkFields(method: string, given: unknown, known: readonly string[]): void {
  if (given === undefined) return
  if (typeof given !== 'object' || given === null) {
    throw new TypeError(`${method}: expected {${known[0]}}, got ${String(given)}`)
  }
  const unknown = Object.keys(given).find((field) => !known.includes(field))
  if (unknown !== undefined) {
    throw new TypeError(`${method}: unknown field ${unknown}; expected ${known.join(', ')}`)
  }
}
