/** Marks a timestamp that needs six fractional digits. */
export const MICRO_TIME = 0

/**
 * The fields of a client-node model that differ from the API's JSON, or that contain such fields. A string is the
 * field's name in the API. A function refers to a recursive model. The key `*` stands for each item of a list or map.
 */
export interface Fields {
  readonly [name: string]: string | typeof MICRO_TIME | Fields | (() => Fields)
}
