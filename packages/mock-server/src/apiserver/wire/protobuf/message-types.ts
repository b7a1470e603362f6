import data from '../../../../data/protobuf.json' with { type: 'json' }

/** A field of a protobuf message. `name` is its JSON name. */
export interface MessageField {
  readonly number: number
  readonly name: string
  /**
   * The field's type: `string`, `bool`, `int32`, `int64`, `float64`, `bytes`, or the name of a message or of a named
   * string type.
   */
  readonly type: string
  readonly pointer: boolean
  /** Whether the field has Go's `omitempty` tag, which omits a zero value from JSON. */
  readonly omitEmpty: boolean
  readonly list: boolean
  /** Whether the field is a map with string keys. */
  readonly map: boolean
  /** Whether the field is a nested message whose fields are inlined into the parent in JSON. */
  readonly inline: boolean
}

const cache = new Map<string, readonly MessageField[] | undefined>()

/**
 * Returns the name of a kind's protobuf message type. Returns undefined for a kind without one, such as a custom
 * resource.
 */
export function messageTypeOf(apiVersion: string, kind: string): string | undefined {
  const kinds: Readonly<Record<string, string>> = data.kinds
  const name = `${apiVersion} ${kind}`
  return Object.hasOwn(kinds, name) ? kinds[name] : undefined
}

/** Returns a message's fields ordered by number, or undefined if `type` is not a message. */
export function messageFields(type: string): readonly MessageField[] | undefined {
  const known = cache.get(type)
  if (known !== undefined || cache.has(type)) return known
  const types: Readonly<Record<string, readonly string[]>> = data.types
  const fields = Object.hasOwn(types, type) ? types[type]!.map(parseField) : undefined
  cache.set(type, fields)
  return fields
}

/** Parses a line such as `12 annotations om string`: the field number, JSON name, flags and type. */
function parseField(line: string): MessageField {
  const [number, name, flags, type] = line.split(' ') as [string, string, string, string]
  return {
    number: Number(number),
    name,
    type,
    pointer: flags.includes('*'),
    omitEmpty: flags.includes('o'),
    list: flags.includes('l'),
    map: flags.includes('m'),
    inline: flags.includes('i'),
  }
}
