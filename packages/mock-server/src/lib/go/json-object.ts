import { JSONNumber } from '@freshread/core/apiserver'

/**
 * A local alias for the import. vitest reads imports through getters that return `undefined` on a stack overflow, which
 * would make a deeply nested value fail with a misleading error.
 */
const WrittenNumber = JSONNumber

export type JsonObject = Record<string, unknown>

/** Whether a JSON value is an object. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof WrittenNumber)
}
