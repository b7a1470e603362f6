// Random schemas, each written in zod and in valibot, with values on both sides of its constraints. The values avoid the
// differences that resource-schemas.real.slow.test.ts lists.
import * as fc from 'fast-check'
import * as v from 'valibot'
import { z } from 'zod'
import { sample } from '../../../../../test/support/sample.ts'

export interface RandomSchema {
  readonly zod: z.ZodType
  readonly valibot: v.GenericSchema
  readonly values: fc.Arbitrary<unknown>
}

type Fields = Readonly<Record<string, RandomSchema>>

const pipe = v.pipe as unknown as (schema: v.GenericSchema, ...actions: unknown[]) => v.GenericSchema
const maybe = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(arbitrary, { nil: undefined, freq: 2 })
const mostly = (usual: fc.Arbitrary<unknown>, rare: fc.Arbitrary<unknown>): fc.Arbitrary<unknown> =>
  fc.oneof({ arbitrary: usual, weight: 12 }, rare)

const NUMBERS = [-3, -2, -1.5, -1, -0.5, 0, 0.25, 0.5, 1, 1.5, 2, 3, 4, 6]
/** Integers on each side of 2^53. They are multiples of 2 and 3, because zod's `multipleOf` is inexact at this size. */
const AROUND_SAFE_LIMIT = [2 ** 53 - 2, 2 ** 53 + 4]
const WORDS = ['', 'a', 'b', 'ab', 'AB', 'a.b', 'a-b', 'abc', 'é', 'a/b', 'a b', '[a]', '12', '5%', 'a\nb', 'abcdef']
const PATTERNS = [
  /^[a-z]+$/,
  /^[a-z]+$/i,
  /b$/,
  /^a$/m,
  /^a.b$/s,
  /^\d+%?$/,
  /^[\w-.]*$/,
  /^a\/b|\u00e9/,
  /^\p{Ll}+$/u,
  /^[^]{2,3}$/,
  /^[[\]a]+$/,
  /^(?<first>a)\b/,
]

const string: fc.Arbitrary<RandomSchema> = fc
  .tuple(maybe(fc.nat(2)), maybe(fc.integer({ min: 2, max: 4 })), maybe(fc.constantFrom(...PATTERNS)))
  .map(([min, max, pattern]) => {
    const checks = [
      min === undefined ? [] : [[z.minLength(min), v.minLength(min)] as const],
      max === undefined ? [] : [[z.maxLength(max), v.maxLength(max)] as const],
      pattern === undefined ? [] : [[z.regex(pattern), v.regex(pattern)] as const],
    ].flat()
    return {
      zod: z.string().check(...checks.map(([check]) => check)),
      valibot: pipe(v.string(), ...checks.map(([, action]) => action)),
      values: fc.constantFrom(...WORDS),
    }
  })

const format: fc.Arbitrary<RandomSchema> = fc
  .constantFrom<[z.ZodType, unknown, string[]]>(
    [z.email(), v.email(), ['jane@example.com', 'a.b+c@example.co.uk', 'jane', '@example.com', '']],
    [z.url(), v.url(), ['https://example.com/a?b=c', 'postgres://db:5432', 'example.com', '']],
    [z.uuid(), v.uuid(), ['3f2504e0-4f89-41d3-9a0c-0305e82c3301', '3f2504e0', '']],
    [
      z.iso.datetime({ offset: true }),
      v.isoTimestamp(),
      ['2026-01-02T03:04:05Z', '2026-01-02T03:04:05.6+01:00', '2026-01-02', ''],
    ],
    [z.iso.date(), v.isoDate(), ['2026-01-02', '2026-13-02', '']],
    [z.ipv4(), v.ipv4(), ['10.0.0.1', '10.0.0.256', '::1', '']],
    [z.base64(), v.base64(), ['YWJj', 'YQ==', 'a b']],
    [z.ulid(), v.ulid(), ['01ARZ3NDEKTSV4RRFFQ69G5FAV', '01']],
  )
  .map(([zod, action, values]) => ({ zod, valibot: pipe(v.string(), action), values: fc.constantFrom(...values) }))

function numeric(isInteger: boolean): fc.Arbitrary<RandomSchema> {
  const limit = (values: number[]) => maybe(fc.tuple(fc.constantFrom(...values), fc.boolean()))
  return fc
    .tuple(limit([-2, -1.5, -0.5, 0, 0.5, 1]), limit([-0.5, 1, 1.5, 3]), fc.constantFrom(0, 0, 0, 2, 3))
    .map(([min, max, factor]) => {
      const checks = [
        min
          ? [min[1] ? ([z.gt(min[0]), v.gtValue(min[0])] as const) : ([z.gte(min[0]), v.minValue(min[0])] as const)]
          : [],
        max
          ? [max[1] ? ([z.lt(max[0]), v.ltValue(max[0])] as const) : ([z.lte(max[0]), v.maxValue(max[0])] as const)]
          : [],
        factor ? [[z.multipleOf(factor), v.multipleOf(factor)] as const] : [],
      ].flat()
      return {
        zod: (isInteger ? z.int() : factor ? z.number() : z.float64()).check(...checks.map(([check]) => check)),
        valibot: pipe(v.number(), ...(isInteger ? [v.safeInteger()] : []), ...checks.map(([, action]) => action)),
        values: mostly(fc.constantFrom(...NUMBERS), fc.constantFrom(...AROUND_SAFE_LIMIT)),
      }
    })
}

function literals(pool: readonly (string | number)[]): fc.Arbitrary<RandomSchema> {
  return fc.subarray([...pool], { minLength: 1 }).map((values) => ({
    zod: z.literal(values),
    valibot: v.picklist(values),
    values: fc.constantFrom(...pool),
  }))
}

const boolean = fc.constantFrom<RandomSchema>(
  { zod: z.boolean(), valibot: v.boolean(), values: fc.boolean() },
  { zod: z.literal(true), valibot: v.literal(true), values: fc.boolean() },
)

const anything = fc.constant<RandomSchema>({
  zod: z.unknown(),
  valibot: v.unknown(),
  values: fc.constantFrom(null, 1, 'a', [1, null], { a: { b: null } }),
})

function union(alternatives: readonly RandomSchema[]): RandomSchema {
  return {
    zod: z.union(alternatives.map(({ zod }) => zod)),
    valibot: v.union(alternatives.map(({ valibot }) => valibot)),
    values: fc.oneof(...alternatives.map(({ values }) => values)),
  }
}

function intersection([a, b]: readonly [RandomSchema, RandomSchema]): RandomSchema {
  return { zod: z.intersection(a.zod, b.zod), valibot: v.intersect([a.valibot, b.valibot]), values: a.values }
}

const words = literals(['a', 'b', 'a.b', 'abc'])
const integer = numeric(true)
const number = numeric(false)

const scalar = fc.oneof(
  string,
  format,
  integer,
  number,
  words,
  boolean,
  literals([0, 1, 2]),
  literals([1, 2, 'a', 'b']),
  fc
    .oneof(
      fc.tuple(integer, fc.oneof(string, words)),
      fc.tuple(fc.oneof(string, words, format), fc.oneof(string, words)),
      fc.tuple(integer, integer),
      fc.tuple(number, number),
    )
    .map(union),
  fc.oneof(fc.tuple(string, string), fc.tuple(number, integer)).map(intersection),
)

function nullable({ zod, valibot, values }: RandomSchema): RandomSchema {
  return { zod: zod.nullable(), valibot: v.nullable(valibot), values: fc.oneof(values, values, fc.constant(null)) }
}

/** Wraps a schema so that zod and valibot emit it as a `$ref` in JSON Schema. */
function referenced({ zod, valibot, values }: RandomSchema): RandomSchema {
  return { zod: zod.meta({ id: `schema/${++ids}`, description: 'A part.' }), valibot: v.lazy(() => valibot), values }
}
let ids = 0

function withWrongTypes(schema: RandomSchema): RandomSchema {
  return { ...schema, values: mostly(schema.values, fc.constantFrom('a', 7, true)) }
}

function optional(schema: RandomSchema): RandomSchema {
  return { ...schema, zod: schema.zod.optional(), valibot: v.optional(schema.valibot) }
}

/** Gives a schema a default: `{}` if that is valid, so that its fields' defaults apply, or else a valid sample. */
function withDefault([schema, seed]: readonly [RandomSchema, number]): RandomSchema {
  const { zod, valibot } = schema
  if (zod.safeParse({}).success) return { ...schema, zod: zod.prefault({}), valibot: v.optional(valibot, {}) }
  const samples = sample(schema.values, { seed, numRuns: 8 }).map((value) => zod.safeParse(value).data)
  const value = samples.find((sample) => sample !== undefined && sample !== null)
  return value === undefined ? schema : { ...schema, zod: zod.default(value), valibot: v.optional(valibot, value) }
}

function object(fields: Fields, mode: 'strip' | 'strict' | 'loose' = 'strip'): RandomSchema {
  const select = <K extends keyof RandomSchema>(key: K) =>
    Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, field[key]]))
  const all = { ...select('values'), ...(mode !== 'strict' && { extra: fc.constant({ a: 1 }) }) }
  const complete = fc.record(all, { requiredKeys: Object.keys(fields) as never[], noNullPrototype: true })
  return {
    zod: { strip: z.object, strict: z.strictObject, loose: z.looseObject }[mode](select('zod')),
    valibot: ({ strip: v.object, strict: v.strictObject, loose: v.looseObject }[mode] as typeof v.object)(
      select('valibot'),
    ),
    values: fc.oneof(complete, complete, fc.record(all, { requiredKeys: [], noNullPrototype: true })),
  }
}

function tagged(variants: readonly Fields[]): RandomSchema {
  const objects = variants.map((fields, index) => {
    const tag = `t${index}`
    const type = { zod: z.literal(tag), valibot: v.literal(tag), values: mostly(fc.constant(tag), fc.constant('t9')) }
    return object({ type, ...fields })
  })
  return {
    ...union(objects),
    zod: z.discriminatedUnion('type', objects.map(({ zod }) => zod) as [z.ZodObject]),
    valibot: v.variant('type', objects.map(({ valibot }) => valibot) as []),
  }
}

/** An object schema that requires exactly one of two fields. */
function either([a, b]: readonly [RandomSchema, RandomSchema]): RandomSchema {
  return {
    ...union([object({ a }, 'strict'), object({ b }, 'strict')]),
    values: fc.record({ a: a.values, b: b.values }, { requiredKeys: [], noNullPrototype: true }),
  }
}

function list([item, min, max]: readonly [RandomSchema, number, number]): RandomSchema {
  return {
    zod: z.array(item.zod).min(min).max(max),
    valibot: pipe(v.array(item.valibot), v.minLength(min), v.maxLength(max)),
    values: fc.array(item.values, { maxLength: 3 }),
  }
}

function pair(item: RandomSchema): RandomSchema {
  return {
    zod: z.tuple([item.zod, item.zod]),
    valibot: v.strictTuple([item.valibot, item.valibot]),
    values: fc.array(item.values, { minLength: 1, maxLength: 3 }),
  }
}

function map(value: RandomSchema): RandomSchema {
  return {
    zod: z.record(z.string(), value.zod),
    valibot: v.record(v.string(), value.valibot),
    values: fc.dictionary(fc.constantFrom('a', 'example.com/b'), value.values, { maxKeys: 2, noNullPrototype: true }),
  }
}

function schemas(depth: number): fc.Arbitrary<RandomSchema> {
  const base = depth === 0 ? scalar : fc.oneof(scalar, { arbitrary: composites(schemas(depth - 1)), weight: 2 })
  const wrapped = fc.oneof({ arbitrary: base, weight: 6 }, base.map(nullable), base.map(referenced))
  return fc.oneof({ arbitrary: wrapped, weight: 15 }, anything).map(withWrongTypes)
}

function composites(child: fc.Arbitrary<RandomSchema>): fc.Arbitrary<RandomSchema> {
  const field = fc.oneof(child, child.map(optional), fc.tuple(child, fc.nat()).map(withDefault))
  const fields = fc.dictionary(fc.constantFrom('a', 'b', 'description', 'x-y'), field, { minKeys: 1, maxKeys: 3 })
  const shared = fc.oneof(string, words).chain((one) => fc.constantFrom(one, object({ one }), list([one, 0, 2])))
  return fc.oneof(
    { arbitrary: fields.map((given) => object(given)), weight: 2 },
    fc.tuple(fields, fc.constantFrom('strict', 'loose')).map(([given, mode]) => object(given, mode)),
    fc.tuple(child, fc.nat(1), fc.integer({ min: 2, max: 3 })).map(list),
    child.map(map),
    scalar.map(pair),
    fc.tuple(child, child).map(either),
    fc.tuple(child, child).map(([a, b]) => tagged([{ a }, { b: optional(b) }])),
    fc
      .tuple(shared, shared)
      .filter(([a, b]) => kindOf(a) === kindOf(b))
      .map(([a, b]) => tagged([{ shared: a }, { shared: b }])),
    fc
      .tuple(field, field)
      .map(([a, b]) => ({ ...intersection([object({ a }), object({ b })]), values: object({ a, b }).values })),
  )
}

function kindOf({ zod: { type } }: RandomSchema): string {
  return type === 'literal' ? 'string' : type
}

export const randomSchema: fc.Arbitrary<RandomSchema> = schemas(3)
