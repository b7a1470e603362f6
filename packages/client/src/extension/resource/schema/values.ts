// Translates the constraints on strings and numbers.
import { unknownFormat } from './libraries.ts'
import { type JsonNode, type Node, SIZE_LIMITS, VALUE_CONSTRAINTS, pick, refuse, restrict } from './nodes.ts'
import { toRe2 } from './pattern.ts'

/** The string formats that the API server checks. It ignores hyphens in their names, and ignores unknown formats. */
const FORMATS = new Set(
  'bsonobjectid byte cidr creditcard date datetime duration email hexcolor hostname ipv4 ipv6 isbn isbn10 isbn13 k8slongname k8sshortname mac password rgbcolor ssn uri uuid uuid3 uuid4 uuid5'.split(
    ' ',
  ),
)

/** A little less than the largest 64-bit integer. */
const LARGE_INTEGER = 9e18

/** The keywords that {@link valueConstraints} reads. */
export const VALUE_KEYWORDS: readonly string[] = [...VALUE_CONSTRAINTS, 'contentEncoding']

/** Combines the constraints of `parts`, which all describe the same value, into one schema node. */
export function valueConstraints(parts: readonly JsonNode[], type: string | undefined, path: string): Node {
  const hasPattern = parts.some((part) => 'pattern' in part)
  const constraints = parts.flatMap((part): Node[] => [
    pick(part, ['enum', ...SIZE_LIMITS]),
    formatOf(part, type, hasPattern, path),
    typeof part['pattern'] === 'string' ? { pattern: toRe2(part['pattern'], path) } : {},
    ...bound('minimum', part['minimum'], false, type),
    ...bound('minimum', part['exclusiveMinimum'], true, type),
    ...bound('maximum', part['maximum'], false, type),
    ...bound('maximum', part['exclusiveMaximum'], true, type),
    multipleOf(part['multipleOf'], path),
    part['not'] ? { not: negated(part['not'] as JsonNode, path) } : {},
  ])
  return constraints.reduce(
    (node, next) => (Object.keys(next).some((key) => key in node) ? restrict(node, next) : { ...node, ...next }),
    {},
  )
}

function formatOf(part: JsonNode, type: string | undefined, hasPattern: boolean, path: string): Node {
  const { format = part['contentEncoding'] === 'base64' && !hasPattern ? 'byte' : undefined } = part
  if (typeof format !== 'string') return {}
  if (type === 'integer' || type === 'number' || FORMATS.has(format.replaceAll('-', ''))) return { format }
  // An unknown format can be dropped if the library has also described it with a pattern.
  return hasPattern ? {} : refuse(path, unknownFormat(format))
}

/**
 * Returns the constraints for a minimum or maximum. When the server validates a whole number, it casts the limit to
 * int64. Extra constraints correct two effects of that cast:
 * - A minimum of 0.5 is truncated, so 0 would pass.
 * - A huge maximum, such as that of z.float32(), overflows, so 0 would fail.
 */
function bound(side: 'minimum' | 'maximum', limit: unknown, isExclusive: boolean, type: string | undefined): Node[] {
  if (typeof limit !== 'number') return []
  const exclusive = side === 'minimum' ? { exclusiveMinimum: true } : { exclusiveMaximum: true }
  if ((side === 'minimum' ? -limit : limit) > LARGE_INTEGER) {
    return [{ anyOf: [{ [side]: Math.sign(limit) * LARGE_INTEGER }, { [side]: limit, ...(isExclusive && exclusive) }] }]
  }
  if (Number.isInteger(limit)) return [{ [side]: limit, ...(isExclusive && exclusive) }]
  const nearestAllowed = side === 'minimum' ? Math.ceil(limit) : Math.floor(limit)
  if (type === 'integer') return [{ [side]: nearestAllowed }]
  const truncated = Math.trunc(limit)
  return [
    { [side]: limit },
    truncated === nearestAllowed ? {} : { [side]: truncated, ...exclusive },
    isExclusive ? { not: { enum: [limit] } } : {},
  ]
}

function multipleOf(factor: unknown, path: string): Node {
  if (factor === undefined) return {}
  if (Number.isInteger(factor)) return { multipleOf: factor as number }
  return refuse(path, 'the API server checks whole numbers wrongly against a fractional multipleOf; use a smaller unit')
}

function negated(node: JsonNode, path: string): Node {
  const { const: constant, enum: values = constant === undefined ? undefined : [constant], anyOf, ...others } = node
  if (Object.keys(others).length > 0) refuse(path, '"not" can exclude only a list of values; use a CEL rule')
  return {
    ...(Array.isArray(values) && { enum: values }),
    ...(Array.isArray(anyOf) && { anyOf: anyOf.map((branch: JsonNode) => negated(branch, path)) }),
  }
}
