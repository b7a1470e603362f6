// Reads a schema through Standard JSON Schema: https://standardschema.dev/json-schema
import { messageOf } from '../../../lib/platform.ts'
import { describeValue, isRecord } from '../../../lib/validate.ts'
import { LIBRARY_OPTIONS } from './libraries.ts'
import { type JsonNode, refuse } from './nodes.ts'

type Convert = (options: { readonly target: string; readonly libraryOptions?: JsonNode | undefined }) => JsonNode

/** A schema of any library that implements Standard JSON Schema. */
export interface StandardJSONSchema {
  readonly '~standard': {
    readonly vendor: string
    readonly jsonSchema: { readonly input: Convert; readonly output: Convert }
    /** Present if the library also implements Standard Schema. */
    readonly validate?: (value: unknown) => unknown
  }
}

/** The type of a schema's values before (`input`) or after (`output`) defaulting. */
export type TypeOf<Schema, Side extends 'input' | 'output'> = Schema extends {
  readonly '~standard': { readonly types?: infer Types }
}
  ? NonNullable<Types> extends Record<Side, infer T>
    ? T
    : unknown
  : unknown

const CONVERTERS: ReadonlyMap<string, string> = new Map([
  ['zod', 'use zod 4.2 or later, and wrap a schema of zod/mini in z.toJSONSchema()'],
  ['valibot', 'wrap it in toStandardJsonSchema() from @valibot/to-json-schema'],
])

/** Returns the JSON Schema of the values that clients may write. */
export function readSchema(schema: StandardJSONSchema, path: string): JsonNode {
  const standard = (Object(schema) as Partial<StandardJSONSchema>)['~standard']
  if (!standard) refuse(path, `expected a schema such as z.object({ … }), got ${describeValue(schema)}`)
  const { vendor, jsonSchema } = standard
  if (!jsonSchema) {
    const remedy = CONVERTERS.get(vendor) ?? "use its library's JSON Schema converter"
    refuse(path, `this ${vendor} schema does not implement Standard JSON Schema; ${remedy}`)
  }
  const options = { target: 'draft-2020-12', libraryOptions: LIBRARY_OPTIONS.get(vendor) }
  try {
    // An unknown library can reveal a transform only by failing to describe its result.
    if (!options.libraryOptions) jsonSchema.output(options)
    return jsonSchema.input(options)
  } catch (cause) {
    throw new TypeError(`defineResource: ${path}: ${vendor} cannot convert it to JSON Schema: ${messageOf(cause)}`, {
      cause,
    })
  }
}

/** JSON Schema cannot say that its root is optional. */
export function isOptional(schema: StandardJSONSchema): boolean {
  // A schema from `builtIn` accepts even a symbol, without being optional.
  return accepts(schema, undefined) && !accepts(schema, Symbol())
}

/** False if a refinement throws or is asynchronous. */
function accepts({ '~standard': { validate } }: StandardJSONSchema, value: unknown): boolean {
  try {
    const result = validate?.(value)
    Promise.resolve(result).catch(() => {})
    return isRecord(result) && !(result as { readonly issues?: unknown }).issues
  } catch {
    return false
  }
}
