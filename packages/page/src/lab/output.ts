// Turns the values that an experiment logs or throws into text.
import { isError } from '@freshread/core/apiserver'
import { messageIn } from '../cluster.ts'

/** Returns a `console` that passes each line to `say`. */
export function consoleOf(say: (text: string, isErrorLine: boolean) => void): object {
  const method =
    (isErrorLine: boolean) =>
    (...values: unknown[]): void =>
      say(values.map(textOf).join(' '), isErrorLine)
  const log = method(false)
  return { ...console, log, info: log, debug: log, warn: log, dir: log, table: log, error: method(true) }
}

/** Formats any value as JSON, except that a string or an error becomes plain text. */
export function textOf(value: unknown): string {
  if (isError(value)) return reasonOf(value)
  if (typeof value !== 'object' || value === null) return String(value)
  try {
    return JSON.stringify(value, function (this: Record<string, unknown>, key, converted: unknown) {
      // `converted` is the result of `toJSON()`, which an AxiosError has.
      const original = this[key]
      if (isError(original) || typeof original === 'bigint') return textOf(original)
      return isCollection(converted) ? [...converted] : converted
    })
  } catch {
    return '[an object that contains itself]'
  }
}

/** Whether a value is iterable like a Map, a Set or Headers, which JSON would show as `{}`. */
function isCollection(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && Symbol.iterator in value
}

/** Returns an error's message. For client-node errors, it uses the more concise Status message from the response body. */
function reasonOf(error: Error): string {
  const { message, code, body } = error as Error & { readonly code?: number; readonly body?: unknown }
  const detail = typeof body === 'string' ? messageIn(body) : undefined
  return detail === undefined ? message : `${code}: ${detail}`
}
