// resource-schemas.real.slow.test.ts compares the meaning of these schemas with the libraries', on a server.
import { toStandardJsonSchema } from '@valibot/to-json-schema'
import * as v from 'valibot'
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import * as mini from 'zod/mini'
import { builtIn } from '../built-in.ts'
import type { JsonNode } from './nodes.ts'
import type { StandardJSONSchema } from './standard-schema.ts'
import { structuralSchema } from './structural.ts'

const LIST_TYPE = 'x-kubernetes-list-type'
const MAP_KEYS = 'x-kubernetes-list-map-keys'
const RULES = 'x-kubernetes-validations'
const INT_OR_STRING = { 'x-kubernetes-int-or-string': true }
const PRESERVE = { 'x-kubernetes-preserve-unknown-fields': true }
const STRING = { type: 'string' }
const INT32 = { type: 'integer', minimum: -(2 ** 31), maximum: 2 ** 31 - 1 }

const inZod = (a: z.ZodType) => structuralSchema(z.object({ a }), 'spec').properties!['a']
const inValibot = (a: v.GenericSchema) =>
  structuralSchema(toStandardJsonSchema(v.object({ a })), 'spec').properties!['a']

/** A schema of a library that has no hooks. */
function handWritten(input: JsonNode, output = input): StandardJSONSchema {
  return { '~standard': { vendor: 'other', jsonSchema: { input: () => input, output: () => output } } }
}

let counter = 0
const named = z.object({ name: z.string() })
const tree: z.ZodType = z.object({ children: z.array(z.lazy(() => tree)) })
const tag = <T extends string>(type: T, shape: z.ZodRawShape) => z.object({ type: z.literal(type), ...shape })

describe('zod', () => {
  test.each<[string, z.ZodType, object]>([
    ['an integer', z.int(), { type: 'integer', minimum: -(2 ** 53 - 1), maximum: 2 ** 53 - 1 }],
    ['an exclusive bound', z.number().positive(), { type: 'number', minimum: 0, exclusiveMinimum: true }],
    ['a fractional bound of an integer', z.int32().gt(0.5), { ...INT32, minimum: 1 }],
    ['a literal', z.literal(3), { type: 'integer', enum: [3] }],
    ['a union of literals', z.union([z.literal('a'), z.literal('b')]), { ...STRING, enum: ['a', 'b'] }],
    ['a nullable enum', z.enum(['a']).nullable(), { ...STRING, nullable: true, allOf: [{ enum: ['a'] }] }],
    [
      'a nullable field with a default',
      z.string().default('a').nullable(),
      { ...STRING, nullable: true, default: 'a' },
    ],
    [
      'an int-or-string',
      z.union([z.int32(), z.literal('a.b')]),
      { ...INT32, type: undefined, pattern: '^(a\\.b)$', ...INT_OR_STRING },
    ],
    ['a record', z.record(z.string(), z.string()), { type: 'object', additionalProperties: STRING }],
    [
      'a record with listed keys',
      z.partialRecord(z.enum(['a']), z.string()),
      { type: 'object', properties: { a: STRING } },
    ],
    ['a record of anything', z.record(z.string(), z.any()), { type: 'object', ...PRESERVE }],
    ['a loose object', z.looseObject({}), { type: 'object', ...PRESERVE }],
    ['a strict object', z.strictObject({}), { type: 'object' }],
    ['an object without fields', z.object({}), { type: 'object' }],
    ['any value', z.unknown(), { ...PRESERVE, nullable: true }],
    ['a URL with a pattern', z.url().regex(/^https:/), { ...STRING, format: 'uri', pattern: '^https:' }],
    ['a hostname', z.hostname(), { ...STRING, format: 'hostname' }],
    ['a format that is only a pattern', z.string().lowercase(), { ...STRING, pattern: '^[^A-Z]*$' }],
    [
      "a format of the server's",
      z.string().meta({ format: 'k8s-short-name' }),
      { ...STRING, format: 'k8s-short-name' },
    ],
    ['flags', z.string().regex(/a/gi).regex(/b/), { ...STRING, pattern: '(?i)a', allOf: [{ pattern: 'b' }] }],
    ['several flags', z.string().regex(/^a.b$/ims), { ...STRING, pattern: '(?ims)^a.b$' }],
    [
      'flags of a later pattern',
      z.string().startsWith('a').regex(/b./is).describe('C'),
      { ...STRING, description: 'C', pattern: '^a.*', allOf: [{ pattern: '(?is)b.' }] },
    ],
    [
      'several patterns in the metadata',
      z
        .string()
        .regex(/a/i)
        .regex(/b/)
        .meta({ allOf: [{ pattern: 'c' }, { pattern: 'd' }] }),
      { ...STRING, pattern: 'c', allOf: [{ pattern: 'd' }] },
    ],
    ['a pattern in the metadata', z.string().regex(/a/i).meta({ pattern: 'b' }), { ...STRING, pattern: 'b' }],
    [
      'escapes',
      z.string().regex(/\u{1F600}\p{Script=Greek}[(?=]/u),
      { ...STRING, pattern: '\\x{1F600}\\p{Greek}[(?=]' },
    ],
    ['a refinement', z.string().refine(Boolean), STRING],
    ['a brand', z.string().brand('id').readonly(), STRING],
    [
      'documentation',
      z.string().meta({ title: 'A', description: 'B', examples: ['c'] }),
      { ...STRING, title: 'A', description: 'B', example: 'c' },
    ],
    [
      'a reference',
      z.string().meta({ id: 'Name', description: 'A' }).optional().describe('B'),
      { ...STRING, description: 'B' },
    ],
    [
      'the descriptions of alternatives',
      z.union([z.literal('a').describe('A'), z.literal('b').describe('B')]),
      { ...STRING, enum: ['a', 'b'], description: 'A\nB' },
    ],
    ['a set', z.array(z.string()).meta({ [LIST_TYPE]: 'set' }), { type: 'array', items: STRING, [LIST_TYPE]: 'set' }],
    [
      'rules inside and outside of nullable',
      z
        .string()
        .meta({ [RULES]: [{ rule: 'inner' }] })
        .nullable()
        .meta({ [RULES]: [{ rule: 'outer' }] }),
      { ...STRING, nullable: true, [RULES]: [{ rule: 'outer' }, { rule: 'inner' }] },
    ],
    [
      'rules inside and outside of optional',
      z
        .string()
        .meta({ [RULES]: [{ rule: 'inner' }] })
        .optional()
        .meta({ [RULES]: [{ rule: 'outer' }] }),
      { ...STRING, [RULES]: [{ rule: 'outer' }, { rule: 'inner' }] },
    ],
    [
      'repetitions that are not nested',
      z.string().regex(/(a{63}b{63}){15}c{63}[(]{63}/),
      { ...STRING, pattern: '(a{63}b{63}){15}c{63}[(]{63}' },
    ],
    [
      'a described built-in type',
      builtIn(z, 'IntOrString').describe('A').default(1),
      { ...INT_OR_STRING, description: 'A', default: 1 },
    ],
    ['a custom type with a built-in schema', z.custom().meta(builtIn('IntOrString')), INT_OR_STRING],
  ])('converts %s', (_, schema, expected) => {
    expect(inZod(schema)).toEqual(expected)
  })

  test.each<[string, z.ZodType, RegExp]>([
    ['a recursive type', tree, /spec\.a\.children\[\*\]: .*recursive.*limit its depth/],
    ['a date', z.object({ at: z.date().optional() }), /spec\.a\.at: .*z\.iso\.datetime/],
    ['a bigint', z.array(z.bigint()), /spec\.a\[\*\]: .*use an integer/],
    ['a bigint literal', z.literal(1n), /spec\.a: .*use an integer/],
    ['a Set', z.record(z.string(), z.set(z.string())), /spec\.a\.\*: .*use an array/],
    ['an instance', z.instanceof(URL), /spec\.a: .*use builtIn\(\)/],
    ['a transform', z.string().transform(Number), /spec\.a: .*cannot transform/],
    ['a preprocessor', z.preprocess(String, z.string()), /spec\.a: .*cannot transform/],
    ['coercion', z.coerce.number().min(1), /spec\.a: .*coerce/],
    ['trimming', z.string().trim().min(1).nullable(), /spec\.a: .*cannot transform/],
    ['a fallback', z.string().catch('a'), /spec\.a: .*cannot transform/],
    ['a computed default', z.int().default(() => counter++), /spec\.a: .*is a constant/],
    [
      'the current time as a default',
      z.iso.datetime().default(() => new Date().toISOString()),
      /spec\.a: .*is a constant/,
    ],
    ['an invalid default', z.email().default(''), /spec\.a: the default does not satisfy/],
    ['a default of null', z.string().nullable().default(null), /spec\.a: .*make the field optional/],
    ['null alone', z.null(), /spec\.a: .*make another type nullable/],
    ['a lookahead', z.string().regex(/^(?!a)/), /spec\.a: .*no lookahead.*CEL rule/],
    ['a backreference', z.string().regex(/(a)\1/), /spec\.a: .*no \\1/],
    ['a long repetition', z.string().regex(/a{1,1001}/), /spec\.a: .*above 1000/],
    ['nested repetitions', z.string().regex(/^(?:[a-z]{1,63}\.){0,20}$/), /spec\.a: .*product of nested/],
    ['a loose object in an intersection', named.loose().and(z.object({})), /spec\.a: .*one z\.looseObject/],
    ['a loose record', z.looseRecord(z.enum(['a']), z.string()), /spec\.a: .*one z\.looseObject/],
    ['listed keys with a default', z.partialRecord(z.enum(['a']), z.int().default(1)), /spec\.a: .*add every key/],
    ['a Unicode property', z.string().regex(/\p{Emoji}/u), /spec\.a: .*no \\p\{Emoji\}/],
    ['the sticky flag', z.string().regex(/a/y), /spec\.a: .*remove the flag/],
    ['a format without a pattern', z.jwt().startsWith('e'), /spec\.a: .*"jwt"; use a regular expression/],
    ["a URL's protocol", z.httpUrl(), /spec\.a: .*z\.url\(\)\.regex/],
    ['a fractional factor', z.number().multipleOf(0.1), /spec\.a: .*smaller unit/],
    ['a union of types', z.union([z.string(), z.array(z.string())]), /spec\.a: .*mixes string and array/],
    ['a number or a string', z.union([z.number(), z.string()]), /spec\.a: .*z\.int\(\)/],
    ['listed integers or any string', z.union([z.literal(1), z.string()]), /spec\.a: .*one range of integers/],
    [
      'a field with two types',
      z.union([tag('a', { b: z.int() }), tag('b', { b: z.boolean() })]),
      /spec\.a\.b: .*a field of its own/,
    ],
    [
      'a field with two defaults',
      z.union([tag('a', { b: z.int().default(1) }), tag('b', { b: z.int() })]),
      /spec\.a\.b: .*agree on "default"/,
    ],
    [
      'a default in one alternative',
      z.union([tag('a', { b: z.int().default(1) }), tag('b', {})]),
      /spec\.a\.b: .*every alternative/,
    ],
    ['a map or an object', z.union([named, z.record(z.string(), z.string())]), /spec\.a: .*same kind of map/],
    [
      'two kinds of metadata',
      z.union([z.object({ metadata: named }), z.object({ metadata: named.partial() })]),
      /spec\.a\.metadata: .*rename/,
    ],
    ['an empty intersection', z.string().and(z.boolean()), /spec\.a: no value is both/],
    ['a tuple of several types', z.tuple([z.string(), z.int()]), /spec\.a: .*with an object/],
    ['fields beside typed keys', named.catchall(z.string()), /spec\.a: .*move the record/],
    ['restricted keys', z.record(z.string().max(5), z.string()), /spec\.a: .*keys of a map.*CEL/],
    [
      'a misspelled keyword',
      z.array(named).meta({ 'x-kubernetes-listtype': 'set' }),
      /spec\.a: .*did you mean "x-kubernetes-list-type"/,
    ],
    [
      'a misspelled rule',
      z.string().meta({ [RULES]: [{ rule: 'true', mesage: '' }] }),
      /spec\.a: .*did you mean "message"/,
    ],
    ['a rule that is a string', z.string().meta({ [RULES]: ['true'] }), /spec\.a: .*array of CEL rules/],
    ['an unknown list type', z.array(named).meta({ [LIST_TYPE]: 'list' }), /spec\.a: .*must be "atomic" or/],
    ['a list type on a string', z.string().meta({ [LIST_TYPE]: 'set' }), /spec\.a: .*only to an array/],
    ['a set of objects', z.array(named).meta({ [LIST_TYPE]: 'set' }), /spec\.a\[\*\]: .*atomic/],
    ['a set with null', z.array(z.string().nullable()).meta({ [LIST_TYPE]: 'set' }), /spec\.a\[\*\]: .*cannot be null/],
    ['a list map without keys', z.array(named).meta({ [LIST_TYPE]: 'map' }), /spec\.a: set both/],
    [
      'an optional list key',
      z.array(named.partial()).meta({ [LIST_TYPE]: 'map', [MAP_KEYS]: ['name'] }),
      /spec\.a\[\*\]\.name: .*required/,
    ],
  ])('refuses %s', (_, schema, message) => {
    expect(() => inZod(schema)).toThrow(message)
  })

  // Before 4.5, zod's JSON Schema allows further items of any type.
  test.skipIf(z.core.version.minor < 5)('converts a tuple of one type', () => {
    expect(inZod(z.tuple([z.string(), z.string()]))).toEqual({ type: 'array', items: STRING, minItems: 2, maxItems: 2 })
  })

  // In 4.2, the result of zod/mini's toJSONSchema cannot convert itself again.
  test.skipIf(z.core.version.minor < 3)('reads zod/mini through z.toJSONSchema', () => {
    expect(() => structuralSchema(mini.string() as never, 'spec')).toThrow(/spec: .*zod 4\.2.*z\.toJSONSchema/)
    expect(structuralSchema(mini.toJSONSchema(mini.string()), 'spec')).toEqual(STRING)
  })

  test.skipIf(z.core.version.minor < 3).each([
    [{}, '(?is)^[a-z]\\d.b$'],
    [{ pattern: '^[a-z]\\d.b$|^X$' }, '^[a-z]\\d.b$|^X$'],
  ])("converts zod/mini's pattern with flags, given the metadata %j", (metadata, pattern) => {
    const schema = mini.string().check(mini.regex(/^[a-z]\d.b$/is), mini.meta(metadata))
    expect(structuralSchema(mini.toJSONSchema(schema), 'spec')).toEqual({ ...STRING, pattern })
  })
})

describe('valibot', () => {
  test.each<[string, v.GenericSchema, object]>([
    [
      'a refinement',
      v.pipe(
        v.string(),
        v.check((text) => text > 'a'),
        v.brand('id'),
      ),
      STRING,
    ],
    ['a loose object', v.looseObject({}), { type: 'object', ...PRESERVE }],
    [
      'a record with listed keys',
      v.record(v.picklist(['a']), v.string()),
      { type: 'object', properties: { a: STRING } },
    ],
    [
      'a list type',
      v.pipe(v.array(v.string()), v.metadata({ [LIST_TYPE]: 'set' })),
      { type: 'array', items: STRING, [LIST_TYPE]: 'set' },
    ],
    ['a built-in type', v.pipe(v.custom(Boolean), v.metadata(builtIn('IntOrString'))), INT_OR_STRING],
  ])('converts %s', (_, schema, expected) => {
    expect(inValibot(schema)).toEqual(expected)
  })

  test.each<[string, v.GenericSchema, RegExp]>([
    ['a date', v.date(), /spec\.a: .*date-time string/],
    ['a transform', v.pipe(v.string(), v.transform(Number)), /spec\.a: .*cannot transform/],
    ['a fallback', v.fallback(v.string(), 'a'), /spec\.a: .*cannot transform/],
    ['a replacement for null', v.nullable(v.string(), 'a'), /spec\.a: .*replace/],
    ['a computed default', v.optional(v.number(), () => counter++), /spec\.a: .*is a constant/],
    ['a check without a keyword', v.pipe(v.string(), v.maxBytes(1)), /spec\.a: .*max_bytes.*v\.check/],
    ['a format that the server ignores', v.pipe(v.string(), v.isoTime()), /spec\.a: .*"time"/],
  ])('refuses %s', (_, schema, message) => {
    expect(() => inValibot(schema)).toThrow(message)
  })

  test('names the converter', () => {
    expect(() => structuralSchema(v.string() as never, 'spec')).toThrow(/spec: .*toStandardJsonSchema/)
  })
})

describe('another library', () => {
  // ArkType describes `'object'` in this way.
  const anyObject = { type: 'object', properties: {} }

  test.each<[string, JsonNode, object]>([
    ['keeps the keys of an object without fields', anyObject, { type: 'object', ...PRESERVE }],
    ['keeps the keys of an object without `properties`', { type: 'object' }, { type: 'object', ...PRESERVE }],
    [
      'keeps the keys of a nullable object without fields',
      { anyOf: [anyObject, { type: 'null' }] },
      { type: 'object', nullable: true, ...PRESERVE },
    ],
    ['prunes a closed object', { ...anyObject, additionalProperties: false }, { type: 'object' }],
    [
      'prunes an object that gets fields from an intersection',
      { allOf: [anyObject, { type: 'object', properties: { b: STRING } }] },
      { type: 'object', properties: { b: STRING } },
    ],
  ])('%s', (_title, a, expected) => {
    const { properties } = structuralSchema(handWritten({ type: 'object', properties: { a } }), 'spec')
    expect(properties).toEqual({ a: expected })
  })

  const object = (a: JsonNode) => ({ type: 'object', properties: { a } })

  test('converts its input schema', () => {
    const schema = handWritten(object({ ...STRING, default: 'a' }), { ...object(STRING), required: ['a'] })
    expect(structuralSchema(schema, 'spec')).toEqual(object({ ...STRING, default: 'a' }))
  })

  test.each<[string, StandardJSONSchema, RegExp]>([
    ['a transform', handWritten(object(STRING), object({ type: 'number' })), /spec\.a: .*cannot transform/],
    ['a reference to the root', handWritten(object({ $ref: '#' })), /spec\.a: .*recursive/],
    ['a reference to a URL', handWritten(object({ $ref: 'https://example.com/a' })), /spec\.a: cannot resolve/],
    ['a condition', handWritten(object({ if: {} })), /spec\.a: a CRD has no keyword "if"/],
    ['unique items', handWritten({ type: 'array', uniqueItems: true }), /spec: .*'set'/],
    ['a negated type', handWritten({ not: STRING }), /spec: "not" can exclude only/],
    ['a plain JSON Schema', STRING as never, /spec: expected a schema/],
  ])('refuses %s', (_, schema, message) => {
    expect(() => structuralSchema(schema, 'spec')).toThrow(message)
  })
})
