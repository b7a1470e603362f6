import { JSONNumber } from '@freshread/core/apiserver'

/** A local alias, because vitest's import getters return `undefined` when the stack is exhausted (see core's `deepEqual`). */
const WrittenNumber = JSONNumber

export type JsonObject = Record<string, unknown>

/** Whether a JSON value is an object. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof WrittenNumber)
}
