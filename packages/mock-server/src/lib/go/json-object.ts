import { JSONNumber } from '@freshread/core/apiserver'

/**
 * A local alias for `JSONNumber`, so that a deeply nested value fails with a stack overflow error under vitest. vitest
 * reads each import through a getter, which returns `undefined` when the stack overflows. Using the import directly
 * would then cause a misleading `instanceof` error.
 */
const WrittenNumber = JSONNumber

export type JsonObject = Record<string, unknown>

/** Whether a JSON value is an object. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof WrittenNumber)
}
