import { JSONNumber } from '@freshread/core/apiserver'

/**
 * A local alias for `JSONNumber`. Under vitest, each use of an import calls a getter, which returns `undefined` if the
 * stack overflows. Without the alias, a deeply nested value would fail with a misleading `instanceof` error instead of
 * the stack overflow.
 */
const WrittenNumber = JSONNumber

export type JsonObject = Record<string, unknown>

/** Whether a JSON value is an object. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof WrittenNumber)
}
