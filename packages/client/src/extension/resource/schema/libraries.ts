// Hooks for the JSON Schema converters of zod and valibot. The converters silently omit some unsupported constructs,
// and reject others without saying where. The hooks mark those nodes, so that `structuralSchema` can throw an error
// with the path. Only this file reads a library's schema objects.
import { deepEqual } from '@freshread/core/apiserver'
import { type JsonNode, VALIDATIONS } from './nodes.ts'
import { type Validator, verdictOf } from './verdict.ts'

/** The keyword whose value says why a CRD cannot express a node. */
export const UNSUPPORTED = 'x-freshread-unsupported'

export const TRANSFORM =
  'the API server stores values as they are written, so it cannot transform, coerce or replace them; describe the stored value, and change it in your code or in a mutating webhook'

const REMEDIES: ReadonlyMap<string, string> = new Map([
  ['date', 'use a date-time string, such as z.iso.datetime()'],
  ['bigint', 'use an integer or a string'],
  ['map', 'use a record'],
  ['set', "use an array with the metadata { 'x-kubernetes-list-type': 'set' }"],
  ['undefined', 'make the field optional'],
])

function notJson(type: string): string {
  return `JSON has no type "${type}"; ${REMEDIES.get(type) ?? 'use a type that JSON has'}`
}

function defaultProblem(getDefault: () => unknown, schema: Validator): string | undefined {
  const value = getDefault()
  if (!deepEqual(value, getDefault()) || isCurrentTime(value)) {
    return 'a default in a CRD is a constant; set a computed value in a mutating webhook'
  }
  if (value === undefined || verdictOf(schema, value) !== false) return undefined
  return 'the default does not satisfy its schema; correct it, or make the field optional'
}

/** Whether a default is the current time. Calling `Date.now` twice usually gives equal values, so it looks constant. */
function isCurrentTime(value: unknown): boolean {
  const time = typeof value === 'string' ? Date.parse(value) : value
  // Ignore small numbers: a fake clock may start at 0, which is also an ordinary default.
  return typeof time === 'number' && time > 1e12 && Math.abs(time - Date.now()) < 1000
}

/** Finds the nodes that hold a pattern. A string with several patterns has them in `allOf`. */
function nodesWithPattern(node: JsonNode, { source }: RegExp): JsonNode[] {
  return [node, ...((node['allOf'] ?? []) as JsonNode[])].filter((part) => part['pattern'] === source)
}

/** Writes a RegExp's flags into the pattern, as in `(?i)`. JSON Schema has no flags, but RE2 accepts inline ones. */
function applyFlags(node: JsonNode, pattern: RegExp): void {
  const inline = pattern.flags.replaceAll(/[^ims]/g, '')
  if (inline) for (const part of nodesWithPattern(node, pattern)) part['pattern'] = `(?${inline})${pattern.source}`
  if (/[vy]/.test(pattern.flags)) node[UNSUPPORTED] = 'RE2 has no flags v and y; remove the flag'
}

/** The fields that zod documents for schemas and checks: https://zod.dev/packages/core */
interface ZodDefinition {
  readonly type?: string
  readonly check?: string
  readonly checks?: readonly ZodNode[]
  readonly coerce?: boolean
  readonly defaultValue?: unknown
  readonly innerType?: Validator & ZodNode
  readonly left?: ZodNode
  readonly right?: ZodNode
  readonly catchall?: ZodNode
  readonly mode?: string
  readonly values?: readonly unknown[]
  readonly format?: string
  readonly pattern?: RegExp
  readonly protocol?: RegExp
  readonly hostname?: RegExp
}

interface ZodNode {
  readonly _zod: { readonly def: ZodDefinition }
  /** Absent in zod/mini. */
  readonly meta?: () => JsonNode | undefined
}

// oxlint-disable-next-line no-underscore-dangle
const definitionOf = (node: ZodNode): ZodDefinition => node._zod.def

const ZOD_NOT_JSON = new Set('bigint date file function map nan promise set symbol undefined void'.split(' '))

function markZod({ zodSchema, jsonSchema }: { zodSchema: ZodNode; jsonSchema: JsonNode }): void {
  const definition = definitionOf(zodSchema)
  // Include the schema itself, because a format such as z.email() is both a schema and a check.
  const parts = [definition, ...(definition.checks ?? []).map(definitionOf)]
  if (!zodSchema.meta?.()?.['pattern']) restorePatterns(parts, jsonSchema)
  for (const part of parts) {
    const problem = zodProblem(part, jsonSchema, part !== definition)
    if (problem) jsonSchema[UNSUPPORTED] = problem
    if (part.check === 'string_format') adjustZodFormat(part, jsonSchema)
  }
  // A wrapper such as .optional() overwrites the inner schema's CEL rules with its own, so collect the rules of both.
  const rules = definition.innerType ? celRulesOf(zodSchema) : []
  if (rules.length > 1) jsonSchema[VALIDATIONS] = rules
}

/** zod 4.7 writes `/a/i` as `[aA]`, which hides the pattern from `applyFlags`. It keeps the patterns in order. */
function restorePatterns(parts: readonly ZodDefinition[], node: JsonNode): void {
  const patterns = [...new Set(parts.flatMap(({ pattern }) => pattern ?? []))]
  const nodes = (patterns.length > 1 ? node['allOf'] : [node]) as JsonNode[] | undefined
  for (const [index, { ignoreCase, source }] of patterns.entries()) {
    const part = nodes?.[index]
    if (ignoreCase && part && hasBothCases(String(part['pattern']), source)) part['pattern'] = source
  }
}

/** Whether `pattern` is `source` with each letter twice, and not a replacement from the schema's metadata. */
function hasBothCases(pattern: string, source: string): boolean {
  const characters = (text: string): string => text.toLowerCase().replaceAll(/\\.|[[\]-]/g, '')
  const sorted = (text: string): string => [...text].sort().join('')
  return sorted(characters(pattern)) === sorted(characters(source).replaceAll(/[a-z]/g, '$&$&'))
}

function celRulesOf(schema: ZodNode): unknown[] {
  const { innerType } = definitionOf(schema)
  return [schema.meta?.()?.[VALIDATIONS] ?? [], innerType ? celRulesOf(innerType) : []].flat()
}

/** Whether a schema is an object that keeps unknown fields. */
function isLoose(schema: ZodNode | undefined): boolean {
  const catchall = schema && definitionOf(schema).catchall
  return catchall !== undefined && definitionOf(catchall).type !== 'never'
}

function zodProblem(part: ZodDefinition, node: JsonNode, isCheck: boolean): string | undefined {
  const { type = '', check, format } = part
  if (ZOD_NOT_JSON.has(type)) return notJson(type)
  if (part.coerce || check === 'overwrite' || ['transform', 'pipe', 'catch', 'success'].includes(type)) return TRANSFORM
  const literal = part.values?.map((value) => typeof value).find((name) => ZOD_NOT_JSON.has(name))
  if (literal) return notJson(literal)
  // `defaultValue` is a getter. If the default is a function, each read calls it again.
  if (type === 'default' || type === 'prefault') return defaultProblem(() => part.defaultValue, part.innerType!)
  if (type === 'custom' && !isCheck && !node['type'] && !node['x-kubernetes-int-or-string']) {
    return 'a custom type has no JSON Schema; use builtIn() for a Kubernetes type, or z.unknown() for any value'
  }
  if (part.mode === 'loose' || isLoose(part.left) || isLoose(part.right)) {
    return "zod's JSON Schema omits the unknown fields of this type; use one z.looseObject() with all the fields"
  }
  if (check !== 'string_format') return undefined
  if (part.protocol || part.hostname) {
    return "the API server cannot check a URL's protocol or hostname; use a pattern, as in z.url().regex(/^https?:/)"
  }
  return part.pattern || format === 'url' ? undefined : unknownFormat(format)
}

function adjustZodFormat({ format, pattern }: ZodDefinition, node: JsonNode): void {
  // Restore the URL format. zod reports only a string's last format, which may be `startsWith` or `regex`.
  if (format === 'url') node['format'] = 'uri'
  if (!pattern) return
  applyFlags(node, pattern)
  // RE2 cannot compile the lookaheads in zod's pattern, so use the API server's format check instead.
  if ((format === 'hostname' || format === 'email') && /\(\?[=!]/.test(pattern.source)) {
    node['format'] = format
    for (const part of nodesWithPattern(node, pattern)) delete part['pattern']
  }
}

export function unknownFormat(format: unknown): string {
  return `the API server does not check the format "${String(format)}"; use a regular expression or a refinement`
}

interface ValibotContext {
  readonly jsonSchema: JsonNode
  readonly errors?: readonly string[]
}

interface ValibotNode {
  readonly kind: string
  readonly type: string
  readonly requirement?: RegExp
  readonly default?: unknown
  readonly wrapped?: Validator
}

const VALIBOT_REFINEMENT = /check|_item$|^guard$/
const VALIBOT_TYPE_ONLY = new Set(['brand', 'flavor', 'readonly'])

function markValibotSchema({
  valibotSchema,
  jsonSchema,
  errors,
}: ValibotContext & { valibotSchema: ValibotNode }): void {
  if (valibotSchema.type === 'loose_object') jsonSchema['additionalProperties'] = {}
  const problem = valibotProblem(valibotSchema, errors)
  if (problem) jsonSchema[UNSUPPORTED] = problem
}

function valibotProblem(schema: ValibotNode, errors: readonly string[] | undefined): string | undefined {
  const { type, default: value, wrapped } = schema
  // Reject v.fallback() as a transform. Also reject a default in v.nullable() or v.nullish(), which transforms null.
  if ('fallback' in schema || (value !== undefined && type.startsWith('null'))) return TRANSFORM
  if (value !== undefined) return defaultProblem(() => (typeof value === 'function' ? value() : value), wrapped!)
  // Ignore the converter's errors for two types. A custom schema is only a refinement, which a CRD omits. A record's
  // keys are checked later, by `recordKeys`.
  if (!errors || type === 'custom' || type === 'record') return undefined
  return REMEDIES.has(type) ? notJson(type) : errors.join(' ')
}

function markValibotAction({
  valibotAction,
  jsonSchema,
  errors,
}: ValibotContext & { valibotAction: ValibotNode }): void {
  const { kind, type, requirement } = valibotAction
  if (kind === 'transformation' && type !== 'guard') {
    if (!VALIBOT_TYPE_ONLY.has(type)) jsonSchema[UNSUPPORTED] = TRANSFORM
  } else if (requirement?.source && jsonSchema['pattern'] === requirement.source) {
    applyFlags(jsonSchema, requirement)
  } else if (errors && !VALIBOT_REFINEMENT.test(type)) {
    jsonSchema[UNSUPPORTED] = `${errors.join(' ')} Use v.check() and an admission webhook`
  }
}

/** The options for each library's converter, by its Standard Schema vendor. */
export const LIBRARY_OPTIONS: ReadonlyMap<string, JsonNode> = new Map<string, JsonNode>([
  ['zod', { unrepresentable: 'any', override: markZod }],
  [
    'valibot',
    // Use the type mode "ignore", because "input" would hide the transforms that the hooks must detect.
    { typeMode: 'ignore', errorMode: 'ignore', overrideSchema: markValibotSchema, overrideAction: markValibotAction },
  ],
])
