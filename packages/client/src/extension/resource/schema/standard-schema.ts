// Reads a schema through Standard JSON Schema: https://standardschema.dev/json-schema
import { messageOf } from '../../../lib/platform.ts'
import { describeValue } from '../../../lib/validate.ts'
import { LIBRARY_OPTIONS } from './libraries.ts'
import { type JsonNode, refuse } from './nodes.ts'
import { verdictOf } from './verdict.ts'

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

/**
 * Returns the JSON Schema of the values that clients may write. For libraries other than zod and valibot, it also
 * returns the schema of the parsed values, because only comparing the two reveals a transform.
 */
export function readSchema(schema: StandardJSONSchema, path: string): { input: JsonNode; output?: JsonNode } {
  const standard = (Object(schema) as Partial<StandardJSONSchema>)['~standard']
  if (!standard) refuse(path, `expected a schema such as z.object({ … }), got ${describeValue(schema)}`)
  const { vendor, jsonSchema } = standard
  if (!jsonSchema) {
    const remedy = CONVERTERS.get(vendor) ?? "use its library's JSON Schema converter"
    refuse(path, `this ${vendor} schema does not implement Standard JSON Schema; ${remedy}`)
  }
  const options = { target: 'draft-2020-12', libraryOptions: LIBRARY_OPTIONS.get(vendor) }
  try {
    return { input: jsonSchema.input(options), ...(!options.libraryOptions && { output: jsonSchema.output(options) }) }
  } catch (cause) {
    const problem = `${vendor} cannot convert it to JSON Schema (${messageOf(cause)})`
    const remedy = 'check that each field is a schema, as builtIn(z, name) is and builtIn(name) is not'
    throw new TypeError(`defineResource: ${path}: ${problem}; ${remedy}`, { cause })
  }
}

/** Asks the library whether a schema accepts `undefined`, because JSON Schema cannot mark its root as optional. */
export function isOptional(schema: StandardJSONSchema): boolean {
  // A schema that accepts even a symbol accepts anything, as `builtIn` does. Such a schema does not count as optional.
  return verdictOf(schema, undefined) === true && !verdictOf(schema, Symbol())
}
