// The server's error for a value that it cannot decode names no list item or map key, and for a quantity not even a field.
import { parseQuantity, type KubeObject } from '@freshread/client'

const WRONG_TYPE = /cannot unmarshal (\w+)(?: \S+)? into Go struct field \w*\.(\S+) of type (\S+)/
const BAD_QUANTITY = /quantities must match|unable to parse (quantity's suffix|numeric part of quantity)/
/** The fields that are quantities, or maps of them. */
const QUANTITY_FIELDS = [
  /\.resources\.(limits|requests)$/,
  /\.(emptyDir\.sizeLimit|resourceFieldRef\.divisor|target\.(averageValue|value))$/,
  /(^|\.)spec\.(hard|capacity|overhead|limits\.(default|defaultRequest|min|max|maxLimitRequestRatio))$/,
  /^(overhead\.podFixed|status\.(capacity|allocatable|hard|used))$/,
]

/** What a value must be, by the JSON type that was sent and the Go type that the server expected. */
const REMEDIES: readonly (readonly [types: RegExp, remedy: string])[] = [
  [/^(number|bool) string$/, 'a string, so quote it in YAML'],
  [/^(object|array) (string|\[]uint8)$/, 'a string. For text with several lines, start the value with |'],
  [/^string u?int\d*$/, 'a whole number, without quotes'],
  [/^string bool$/, 'true or false, without quotes'],
]

interface Field {
  /** Such as `spec.containers[app].env[PORT].value`. */
  readonly label: string
  /** The keys that lead to the field, without the items of lists, as Go names them. */
  readonly keys: readonly string[]
  readonly value: unknown
}

/** Names the value that a message is about, and says how to correct it in YAML. Returns `undefined` for other messages. */
export function explainBadValue(message: string, sent: () => KubeObject | undefined): string | undefined {
  if (BAD_QUANTITY.test(message)) {
    const bad = fieldsOf(sent()).find(
      (field) => QUANTITY_FIELDS.some((path) => isWithin(field, path)) && isBadQuantity(field.value),
    )
    return (
      bad && `"${bad.label}" must be a quantity, such as 500m, 512Mi or 1G, but it is ${JSON.stringify(bad.value)}.`
    )
  }
  const [, given, goPath, expected = ''] = WRONG_TYPE.exec(message) ?? []
  if (goPath === undefined) return undefined
  // Go also names the structs that are embedded without a key.
  const keys = goPath.split('.').filter((key) => /^[a-z]/.test(key))
  // For a custom resource, the server decodes only the metadata.
  const path = new RegExp(`^(metadata\\.)?${RegExp.escape(keys.join('.'))}$`)
  const remedy = REMEDIES.find(([pattern]) => pattern.test(`${given} ${expected}`))?.[1]
  const bad = remedy && fieldsOf(sent()).find((field) => isWithin(field, path) && jsonTypeOf(field.value) === given)
  return bad ? `"${bad.label}" must be ${remedy}.` : undefined
}

/** Lists every value of an object, with the members of a list or a map before the list or map itself. */
function fieldsOf(value: unknown, label = '', keys: readonly string[] = []): readonly Field[] {
  const members = Array.isArray(value)
    ? value.flatMap((item: { name?: unknown } | null, index) => {
        const name = typeof item?.name === 'string' ? item.name : index
        return fieldsOf(item, `${label}[${name}]`, keys)
      })
    : Object.entries(jsonTypeOf(value) === 'object' ? (value as object) : {}).flatMap(([key, member]) =>
        fieldsOf(member, label === '' ? key : `${label}.${key}`, [...keys, key]),
      )
  return [...members, { label, keys, value }]
}

/** Whether a field has such a path, or is in a map that has it. */
function isWithin({ keys }: Field, path: RegExp): boolean {
  return path.test(keys.join('.')) || path.test(keys.slice(0, -1).join('.'))
}

/** The type as Go's decoder names it. */
function jsonTypeOf(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'array'
  // An integer beyond 2^53 is kept as raw JSON.
  if (JSON.isRawJSON(value) || typeof value === 'bigint') return 'number'
  return typeof value === 'boolean' ? 'bool' : typeof value
}

function isBadQuantity(value: unknown): boolean {
  if (typeof value !== 'string') return typeof value === 'boolean'
  try {
    parseQuantity(value)
    return false
  } catch {
    return true
  }
}
