/*
 * A thrown Error may come from another JavaScript realm (global scope), for example under jsdom or Jest.
 * `instanceof Error` is false for such an error, so these helpers test its properties instead.
 */

/** Whether a value is an Error from any realm. */
export function isError(value: unknown): value is Error {
  const { name, message } = Object(value) as Partial<Error>
  return typeof message === 'string' && typeof name === 'string'
}

/** Whether a value is an Error whose `name` is the given one, such as `RangeError`. It may come from any realm. */
export function isErrorNamed(value: unknown, name: string): value is Error {
  return isError(value) && value.name === name
}

/** Returns an Error unchanged, and wraps any other value in one. */
export function toError(thrown: unknown): Error {
  return isError(thrown) ? thrown : new Error(String(thrown))
}

/** Returns the message of a thrown value. */
export function messageOf(thrown: unknown): string {
  return isError(thrown) ? thrown.message : String(thrown)
}

/** Whether a thrown value is a stack overflow. */
export function isStackOverflow(thrown: unknown): boolean {
  // Firefox throws an InternalError instead of a RangeError.
  if (isErrorNamed(thrown, 'InternalError') && thrown.message === 'too much recursion') return true
  return isErrorNamed(thrown, 'RangeError') && /call stack/.test(thrown.message)
}
