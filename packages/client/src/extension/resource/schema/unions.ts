// Converts unions. A structural schema gives each value one type, and declares every field outside of anyOf and oneOf.
// A union is therefore split in two: a common shape that fits all alternatives, and each alternative's own constraints.
import { deepEqual } from '@freshread/core/apiserver'
import {
  CONSTRAINTS,
  DOCUMENTATION,
  type Node,
  haveSameMeaning,
  isEmpty,
  nullSafe,
  omit,
  pick,
  refuse,
  restrict,
} from './nodes.ts'

const CHILDREN = ['properties', 'items', 'additionalProperties']
const SEPARATE = 'give each alternative a field of its own'

/** Merges a union's alternatives into one structural schema. There must be at least one, and none may be nullable. */
export function mergeUnion(alternatives: readonly Node[], keyword: 'anyOf' | 'oneOf', path: string): Node {
  if (alternatives.length === 1) return alternatives[0]!
  const ofType = (type: string): Node[] => alternatives.filter((node) => node.type === type)
  const [integers, strings] = [ofType('integer'), ofType('string')]
  if (integers.length > 0 && strings.length > 0 && integers.length + strings.length === alternatives.length) {
    return intOrString(mergeUnion(integers, keyword, path), mergeUnion(strings, keyword, path), path)
  }
  const shape = commonShape(alternatives, path)
  const branches = alternatives.map((node) => constraintsBeyond(shape, node, path))
  // Check whether `shape` alone describes the union. It does if some branch adds no constraint to it, or if every
  // branch adds only an `enum`.
  const isCovered = branches.some(isEmpty) || branches.every((branch) => isEmpty(omit(branch, ['enum'])))
  return isCovered && (keyword === 'anyOf' || isDisjointEnum(alternatives, shape))
    ? shape
    : { ...shape, [keyword]: branches }
}

function isDisjointEnum(alternatives: readonly Node[], shape: Node): boolean {
  return alternatives.flatMap((node) => node.enum ?? []).length === shape.enum?.length
}

/**
 * Merges an integer schema and a string schema into one int-or-string node. Bounds and patterns can share the node,
 * because the server applies each only to its own type. An `enum` needs care, because it applies to both types.
 */
function intOrString(integer: Node, string: Node, path: string): Node {
  const isPlain = (node: Node): boolean => isEmpty(pick(node, ['anyOf', 'oneOf']))
  const hasEnums = integer.enum && string.enum
  const overlaps = Object.keys(omit(integer, ['type', 'enum', 'allOf', ...DOCUMENTATION])).some((key) => key in string)
  if (
    !isPlain(integer) ||
    !isPlain(string) ||
    overlaps ||
    (integer.enum && !hasEnums) ||
    (string.enum && string.pattern)
  ) {
    refuse(path, 'an int-or-string can have one range of integers and one kind of string; add a CEL rule for the rest')
  }
  const { enum: words, ...ofStrings } = string
  const allOf = [...(integer.allOf ?? []), ...(string.allOf ?? [])]
  return {
    ...omit({ ...integer, ...ofStrings }, ['type']),
    ...descriptionOf([integer, string]),
    ...(allOf.length > 0 && { allOf }),
    ...(words && (hasEnums ? { enum: [...integer.enum!, ...words] } : { pattern: patternOf(words as string[]) })),
    'x-kubernetes-int-or-string': true,
  }
}

function patternOf(words: readonly string[]): string {
  return `^(${words.map((word) => word.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')})$`
}

function commonShape(nodes: readonly Node[], path: string): Node {
  const first = nodes[0]!
  if (nodes.every((node) => haveSameMeaning(node, first))) return { ...first, ...descriptionOf(nodes) }
  const type = commonType(nodes, path)
  const settingsOf = (node: Node): Node => omit(node, ['type', ...CONSTRAINTS, ...DOCUMENTATION, ...CHILDREN])
  const settings = settingsOf(first)
  const differing = nodes
    .flatMap((node) => Object.keys(settingsOf(node)) as (keyof Node)[])
    .find((keyword) => nodes.some((node) => !deepEqual(node[keyword], first[keyword])))
  if (differing) refuse(path, `the alternatives of a union must agree on "${differing}"; ${SEPARATE}`)
  const values = first.additionalProperties
  const hasSameValues = ({ additionalProperties: other }: Node): boolean =>
    values && other ? haveSameMeaning(values, other) : !values && !other
  if (!nodes.every(hasSameValues)) refuse(path, `the alternatives of a union must be the same kind of map; ${SEPARATE}`)
  const required = first.required?.filter((name) => nodes.every((node) => node.required?.includes(name))) ?? []
  const itemsOf = (node: Node): Node => node.items!
  return {
    ...(type && { type }),
    ...descriptionOf(nodes),
    ...settings,
    ...(nodes.every((node) => node.enum) && { enum: [...new Set(nodes.flatMap((node) => node.enum))] }),
    ...(nodes.some((node) => node.properties) && { properties: commonFields(nodes, path) }),
    ...(required.length > 0 && { required }),
    ...(first.items && { items: commonShape(nodes.map(itemsOf), `${path}[*]`) }),
    ...(values && { additionalProperties: values }),
  }
}

function descriptionOf(nodes: readonly Node[]): Node {
  const descriptions = new Set(nodes.flatMap(({ description }) => description ?? []))
  return descriptions.size > 0 ? { description: [...descriptions].join('\n') } : {}
}

function commonType(nodes: readonly Node[], path: string): string | undefined {
  const types = new Set(nodes.map(({ type }) => type))
  if (types.size === 1) return nodes[0]!.type
  if (nodes.every((node) => node.type === 'number' || (node.type === 'integer' && node.enum))) return 'number'
  const names = [...types].map((type) => type ?? 'another type').join(' and ')
  return refuse(
    path,
    `a field of a CRD has one type, or is an integer (z.int()) or a string, but this union mixes ${names}; ${SEPARATE}, or accept any value`,
  )
}

function commonFields(nodes: readonly Node[], path: string): Record<string, Node> {
  const fields = nodes.flatMap(({ properties = {} }) => Object.entries(properties))
  const names = new Set(fields.map(([name]) => name))
  return Object.fromEntries(
    [...names].map((name) => {
      const variants = fields.filter(([other]) => other === name).map(([, field]) => field)
      const field = commonShape(variants, `${path}.${name}`)
      if ('default' in field && variants.length < nodes.length) {
        refuse(
          `${path}.${name}`,
          'the API server would set this default in every alternative of the union; move the field into an object that only its alternative has',
        )
      }
      return [name, field]
    }),
  )
}

/** Returns the constraints that the alternative `node` adds to the union's common `shape`. */
function constraintsBeyond(shape: Node, node: Node, path: string): Node {
  if (haveSameMeaning(shape, node)) return {}
  const own = node.properties ?? {}
  const fields = Object.entries(own)
    .map(([name, field]) => [name, constraintsBeyond(shape.properties![name]!, field, `${path}.${name}`)] as const)
    .filter(([, constraints]) => !isEmpty(constraints))
  if (fields.some(([name]) => name === 'metadata')) {
    refuse(`${path}.metadata`, 'the API server forbids a field of this name to differ within a union; rename it')
  }
  const items = node.items ? constraintsBeyond(shape.items!, node.items, `${path}[*]`) : {}
  const foreign = Object.keys(shape.properties ?? {}).filter((name) => !Object.hasOwn(own, name))
  const constraints: Node = {
    ...pick(node, CONSTRAINTS),
    ...(fields.length > 0 && { properties: Object.fromEntries(fields) }),
    ...(!isEmpty(items) && { items }),
  }
  const forbidden = node.additionalProperties === false ? foreign.map((name) => ({ not: { required: [name] } })) : []
  return nullSafe(restrict(constraints, ...forbidden), node.nullable)
}
