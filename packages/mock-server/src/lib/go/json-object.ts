import { JSONNumber } from '@freshread/core/apiserver'

/** A name of our own, as in core's `deepEqual`: this is asked where the stack ends, too. */
const WrittenNumber = JSONNumber

/** An object as JSON has it. */
export type JsonObject = Record<string, unknown>

/** Whether a JSON value is an object. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof WrittenNumber)
}
