// Turns a library's JSON Schema into the structural schema that a CRD needs, in three steps:
//
// 1. `flattenAllOf` follows references and flattens intersections, into a list of nodes that all apply to one value.
// 2. `convert` expands the unions among them, and merges the list into one node with one type.
// 3. `finish` checks the Kubernetes extensions, and adapts the result to the API server.
//
// Every keyword is either translated or refused. The rules are in k8s.io/apiextensions-apiserver, in
// pkg/apiserver/schema/validation.go and pkg/apis/apiextensions/validation/validation.go.
import { deepEqual } from '@freshread/core/apiserver'
import { suggest } from '../../../lib/validate.ts'
import { validateCelRules } from '../options.ts'
import { finish } from './finish.ts'
import { LIBRARY_OPTIONS, TRANSFORM, UNSUPPORTED } from './libraries.ts'
import {
  DOCUMENTATION,
  type JsonNode,
  type Node,
  VALIDATIONS,
  childrenWithSteps,
  isEmpty,
  omit,
  pick,
  refuse,
} from './nodes.ts'
import { type StandardJSONSchema, readSchema } from './standard-schema.ts'
import { mergeUnion } from './unions.ts'
import { VALUE_KEYWORDS, valueConstraints } from './values.ts'

const PRESERVE = 'x-kubernetes-preserve-unknown-fields'
const INT_OR_STRING = 'x-kubernetes-int-or-string'

/** The keywords that are copied to the CRD unchanged. On a union, they apply to the union rather than each branch. */
const ANNOTATIONS = [
  ...DOCUMENTATION,
  'default',
  'nullable',
  PRESERVE,
  INT_OR_STRING,
  VALIDATIONS,
  'x-kubernetes-embedded-resource',
  'x-kubernetes-list-type',
  'x-kubernetes-list-map-keys',
  'x-kubernetes-map-type',
]

/** These keywords are dropped: they do not affect validation, and a CRD does not support them. */
const IGNORED = ['$schema', '$id', '$defs', '$comment', 'id', 'deprecated', 'readOnly', 'writeOnly']

const KEYWORDS = [
  ...ANNOTATIONS,
  ...VALUE_KEYWORDS,
  ...'type anyOf oneOf properties required additionalProperties propertyNames items prefixItems'.split(' '),
]

const REFUSED: ReadonlyMap<string, string> = new Map([
  ['patternProperties', 'a CRD cannot choose a schema by the name of a field; use a record with one type of value'],
  ['uniqueItems', "a CRD cannot use uniqueItems; use the metadata { 'x-kubernetes-list-type': 'set' }"],
])

/** A node of the library's JSON Schema, and the `$ref`s that were followed to reach it. */
interface Part {
  readonly node: JsonNode
  readonly refs: readonly string[]
}

interface SchemaPosition {
  readonly root: JsonNode
  readonly path: string
  /** Whether an object without fields may hold any keys. In zod and valibot, parsing removes those keys. */
  readonly isEmptyObjectOpen: boolean
}

/** Converts a library's schema to a CRD's structural schema. `path` names the schema in error messages. */
export function structuralSchema(schema: StandardJSONSchema, path: string): Node {
  const { input, output } = readSchema(schema, path)
  const isEmptyObjectOpen = !LIBRARY_OPTIONS.has(schema['~standard'].vendor)
  const convertRoot = (root: JsonNode): Node =>
    convert([{ node: root, refs: ['#'] }], { root, path, isEmptyObjectOpen })
  const written = convertRoot(input)
  if (output) checkSameTypes(written, convertRoot(output), path)
  return finish(written, path)
}

function checkSameTypes(written: Node, parsed: Node | undefined, path: string): void {
  if (!parsed || written.type !== parsed.type) refuse(path, TRANSFORM)
  const counterparts = new Map(childrenWithSteps(parsed))
  for (const [step, child] of childrenWithSteps(written)) checkSameTypes(child, counterparts.get(step), path + step)
}

function flattenAllOf({ node: given, refs }: Part, place: SchemaPosition): Part[] {
  const { $ref, allOf = [], const: constant, examples, ...rest } = asNode(given)
  const node: JsonNode = omit(rest, IGNORED)
  if (constant !== undefined) node['enum'] = [constant]
  if (Array.isArray(examples) && examples.length > 0) node['example'] = examples[0]
  checkKeywords(node, place.path)
  const others = (allOf as JsonNode[]).map((member) => ({ node: member, refs }))
  if (typeof $ref === 'string') {
    if (refs.includes($ref)) {
      refuse(place.path, 'a CRD cannot express a recursive type; limit its depth, or accept any value here')
    }
    others.push({ node: resolve($ref, place), refs: [...refs, $ref] })
  }
  return [{ node, refs }, ...others.flatMap((part) => flattenAllOf(part, place))]
}

/** JSON Schema allows `true` for any value, and `false` for none. */
function asNode(node: JsonNode | boolean): JsonNode {
  if (typeof node !== 'boolean') return node
  return node ? {} : { not: {} }
}

function checkKeywords(node: JsonNode, path: string): void {
  if (UNSUPPORTED in node) refuse(path, String(node[UNSUPPORTED]))
  const [unknown] = Object.keys(omit(node, KEYWORDS))
  if (unknown === undefined) return
  const closest = suggest(unknown, KEYWORDS)
  const remedy = closest.endsWith('?') ? closest : 'remove it, or use a CEL rule'
  refuse(path, REFUSED.get(unknown) ?? `a CRD has no keyword "${unknown}"; ${remedy}`)
}

function resolve(ref: string, { root, path }: SchemaPosition): JsonNode {
  const [origin, ...steps] = ref.split('/').map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
  const target = steps.reduce<unknown>((node, step) => (node as JsonNode | undefined)?.[step], root)
  return origin === '#' && target ? (target as JsonNode) : refuse(path, `cannot resolve "${ref}"; inline that schema`)
}

function convert(given: readonly Part[], place: SchemaPosition): Node {
  const { nullable, ...node } =
    convertNullable(given, place) ?? refuse(place.path, 'a CRD has no type for null alone; make another type nullable')
  return { ...node, ...(nullable && { nullable }) }
}

/** Converts a schema that may allow null. Returns `undefined` if it allows only null. */
function convertNullable(given: readonly Part[], place: SchemaPosition): Node | undefined {
  const parts = given.flatMap((part) => flattenAllOf(part, place))
  const bare = parts.map(({ node, refs }) => ({ node: omit(node, ANNOTATIONS), refs }))
  const annotations = annotationsOf(parts, place.path)
  const union = bare.find(({ node }) => alternativesOf(node))
  const node = union ? convertUnion(union, bare, place) : convertSingle(bare, annotations, place)
  return (
    node && { ...node, ...annotationsOf([{ node: annotations as JsonNode }, { node: node as JsonNode }], place.path) }
  )
}

/** Merges the nodes' `ANNOTATIONS` keywords. The outermost node wins a conflict, but all CEL rules are kept. */
function annotationsOf(parts: readonly Pick<Part, 'node'>[], path: string): Node {
  const all = parts.flatMap(({ node }) => {
    if (VALIDATIONS in node) validateCelRules(`${path}: ${VALIDATIONS}`, node[VALIDATIONS])
    return (node[VALIDATIONS] ?? []) as unknown[]
  })
  const rules = all.filter((rule, index) => all.findIndex((other) => deepEqual(other, rule)) === index)
  const nodes = parts.map(({ node }) => pick(node, ANNOTATIONS)).toReversed()
  return Object.assign({}, ...nodes, rules.length > 0 && { [VALIDATIONS]: rules }) as Node
}

interface Alternatives {
  readonly keyword: 'anyOf' | 'oneOf'
  readonly branches: readonly JsonNode[]
  /** The node's other keywords, which apply to every branch. */
  readonly rest: JsonNode
}

/** Splits a union into its branches. A list of types and an enum of mixed types also count as unions. */
function alternativesOf(node: JsonNode): Alternatives | undefined {
  for (const keyword of ['anyOf', 'oneOf'] as const) {
    if (keyword in node) return { keyword, branches: node[keyword] as JsonNode[], rest: omit(node, [keyword]) }
  }
  const values = (node['enum'] ?? []) as unknown[]
  if (new Set(values.map(typeOfValue)).size > 1 && !values.every((value) => typeof value === 'number')) {
    return {
      keyword: 'anyOf',
      branches: values.map((value) => ({ enum: [value] })),
      rest: omit(node, ['enum', 'type']),
    }
  }
  const { type, ...rest } = node
  return Array.isArray(type)
    ? { keyword: 'anyOf', branches: type.map((one: string) => ({ type: one })), rest }
    : undefined
}

function typeOfValue(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'array'
  return Number.isInteger(value) ? 'integer' : typeof value
}

function convertUnion(union: Part, parts: readonly Part[], place: SchemaPosition): Node | undefined {
  const { keyword, branches, rest } = alternativesOf(union.node)!
  const shared = parts.map((part) => (part === union ? { ...part, node: rest } : part))
  const converted = branches.map((node) => convertNullable([{ node, refs: union.refs }, ...shared], place))
  const alternatives = converted.filter((node) => node !== undefined).map((node) => omit(node, ['nullable']))
  if (alternatives.length === 0) return undefined
  const isNullable = converted.some((node) => node === undefined || node.nullable)
  return { ...mergeUnion(alternatives, keyword, place.path), ...(isNullable && { nullable: true }) }
}

function convertSingle(parts: readonly Part[], annotations: Node, place: SchemaPosition): Node | undefined {
  const nodes = parts.map(({ node }) => node)
  const type = typeOf(nodes, place.path)
  if (type === 'null') return undefined
  const constraints = valueConstraints(nodes, type, place.path)
  if (type === 'object') return { type, ...convertObject(parts, place), ...constraints }
  if (type === 'array')
    return { type, items: convertItems(parts, place), ...constraints, ...tupleLimit(nodes, constraints) }
  if (type) return { type, ...constraints }
  return annotations[INT_OR_STRING] ? constraints : { ...constraints, [PRESERVE]: true, nullable: true }
}

function typeOf(nodes: readonly JsonNode[], path: string): string | undefined {
  const types = new Set(nodes.flatMap((node) => (node['type'] ?? []) as string))
  for (const node of nodes) {
    const ofValues = new Set(((node['enum'] ?? []) as unknown[]).map(typeOfValue))
    for (const type of ofValues.size > 1 ? ['number'] : ofValues) types.add(type)
  }
  if (types.has('integer')) types.delete('number')
  if (types.size > 1) refuse(path, `no value is both ${[...types].join(' and ')}; correct the intersection`)
  return [...types][0]
}

/** The subschemas that `select` finds in each part. */
function childrenOf(parts: readonly Part[], select: (node: JsonNode) => unknown): Part[] {
  return parts.flatMap(({ node, refs }) => {
    const child = select(node) as JsonNode | undefined
    return child ? [{ node: child, refs }] : []
  })
}

function below(place: SchemaPosition, step: string): SchemaPosition {
  return { ...place, path: place.path + step }
}

function convertObject(parts: readonly Part[], place: SchemaPosition): Node {
  const fieldsOf = (node: JsonNode): JsonNode => (node['properties'] ?? {}) as JsonNode
  const rest = childrenOf(parts, (node) => node['additionalProperties'])
  const keys = recordKeys(parts, place)
  const names = new Set([...parts.flatMap(({ node }) => Object.keys(fieldsOf(node))), ...(keys ?? [])])
  const fields = [...names].map((name): [string, Node] => {
    const select = (node: JsonNode): unknown =>
      Object.hasOwn(fieldsOf(node), name) ? asNode(fieldsOf(node)[name] as JsonNode) : node['additionalProperties']
    return [name, convert(childrenOf(parts, select), below(place, `.${name}`))]
  })
  if (keys && fields.some(([, field]) => 'default' in field)) {
    refuse(place.path, 'the API server would add every key of this record, with its default; use an object instead')
  }
  const required = [...new Set(parts.flatMap(({ node }) => (node['required'] ?? []) as string[]))]
  const object = {
    ...(names.size > 0 && { properties: Object.fromEntries(fields) }),
    ...(required.length > 0 && { required }),
  }
  if (keys || parts.some(({ node }) => node['additionalProperties'] === false)) {
    return { ...object, additionalProperties: false }
  }
  // Without fields, the server would prune every key, such as those of ArkType's `'object'`.
  if (rest.length === 0) return names.size === 0 && place.isEmptyObjectOpen ? { ...object, [PRESERVE]: true } : object
  const values = convert(rest, below(place, '.*'))
  if (isEmpty(omit(values, [PRESERVE, 'nullable']))) return { ...object, [PRESERVE]: true }
  if (names.size > 0) {
    refuse(place.path, 'an object in a CRD has either fields or typed keys of any name; move the record into a field')
  }
  return { ...object, additionalProperties: values }
}

/** Returns a record's allowed keys, if `propertyNames` is an enum. */
function recordKeys(parts: readonly Part[], place: SchemaPosition): string[] | undefined {
  const names = childrenOf(parts, (node) => node['propertyNames'])
  if (names.length === 0) return undefined
  const { enum: keys, ...others } = omit(convert(names, place), ['type', ...DOCUMENTATION])
  if (isEmpty(others)) return keys as string[] | undefined
  return refuse(
    place.path,
    "a CRD cannot restrict the keys of a map; use plain strings as keys, and a CEL rule such as self.all(key, key.matches('^[a-z]+$'))",
  )
}

function convertItems(parts: readonly Part[], place: SchemaPosition): Node {
  const tuple = parts.find(({ node }) => 'prefixItems' in node)
  if (!tuple)
    return convert(
      childrenOf(parts, (node) => node['items']),
      below(place, '[*]'),
    )
  const { prefixItems, items = {} } = tuple.node
  const [first, ...others] = [...(prefixItems as JsonNode[]), ...(items === false ? [] : [items])]
  if (!others.every((other) => deepEqual(other, first))) {
    refuse(place.path, 'the items of a list in a CRD have one schema; replace this tuple with an object')
  }
  return convert(
    childrenOf(parts, (node) => (node === tuple.node ? first : node['items'])),
    below(place, '[*]'),
  )
}

/** Derives `maxItems` for a tuple, because some libraries set only `items: false`. */
function tupleLimit(nodes: readonly JsonNode[], { maxItems = Infinity }: Node): Node {
  const items = nodes.find((node) => node['items'] === false)?.['prefixItems'] as unknown[] | undefined
  return items ? { maxItems: Math.min(maxItems, items.length) } : {}
}
