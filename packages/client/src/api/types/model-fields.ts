/** Marks a timestamp that needs six fractional digits. */
export const MICRO_TIME = 0

/**
 * Describes how a client-node model's fields differ from the API's JSON. The key `*` matches each item of a list or
 * map.
 *
 * - A string value is the field's name in the API.
 * - An object describes nested fields.
 * - A function returns the fields of a recursive model.
 */
export interface Fields {
  readonly [name: string]: string | typeof MICRO_TIME | Fields | (() => Fields)
}
