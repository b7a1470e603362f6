export interface Schema {
  readonly [keyword: string]: unknown
}

const TYPES = ['string', 'integer', 'number', 'boolean', 'object', 'array']

/** The values to try in each field of a custom resource. */
export const VALUES: readonly unknown[] = [
  'a',
  '',
  'aaaa',
  '10.1.2.3',
  '2026-01-01T00:00:00Z',
  '1.5h',
  0,
  1,
  -3,
  1.5,
  4_294_967_296,
  true,
  null,
  {},
  { a: 'b' },
  { a: 1, b: null, k: 'x' },
  { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'A', foo: 1 } },
  [],
  ['a', 'a'],
  [1, null],
  [{ k: 'a', v: 1 }, { k: 'a' }],
  [{ k: 'a', v: 1, w: 2 }, { k: 'b' }, {}],
]

const ITEM: Schema = {
  type: 'object',
  properties: { k: { type: 'string' }, v: { type: 'integer', default: 3 } },
  required: ['k'],
}

/** The values to try for each schema keyword. Some are invalid on purpose. */
const KEYWORDS: Schema = {
  nullable: [true, false],
  default: [null, 'a', 1, 1.5, true, {}, { a: 1 }, { a: 'b' }, [], ['a'], [1]],
  enum: [[], ['a', 'b'], [1, 2], [null, 'a'], ['a', 'a'], [{ a: 'b' }], [true]],
  format: [
    'date date-time datetime duration int32 int64 float double byte binary password ipv4 ipv6 cidr',
    'mac uuid uuid3 uuid4 uuid5 email hostname uri bsonobjectid creditcard ssn hexcolor rgbcolor isbn',
    'isbn10 isbn13 k8s-short-name k8s-long-name nonsense int-or-string',
  ].flatMap((names) => names.split(' ')),
  pattern: ['^a+$', '(', '(?=a)', '[[:alpha:]]{2}', ''],
  minLength: [-1, 0, 2],
  maxLength: [-1, 0, 2],
  minimum: [-1, 1, 1.5],
  maximum: [-1, 1, 1.5],
  multipleOf: [-1, 0, 0.5, 2],
  minItems: [-1, 1, 2],
  maxItems: [-1, 0, 1],
  uniqueItems: [true, false],
  minProperties: [-1, 1],
  maxProperties: [0, 1],
  required: [[], ['a'], ['a', 'a']],
  items: [{}, { type: 'string' }, { type: 'string', nullable: true }, { type: 'string', default: 'x' }, ITEM, [ITEM]],
  additionalItems: [false, { type: 'string' }],
  properties: [
    {},
    { a: {} },
    { a: { type: 'string' } },
    { a: { type: 'string', default: 'x' }, b: { type: 'integer', default: 2 } },
    { a: { type: 'string', default: 1 } },
    { metadata: { type: 'object' }, kind: { type: 'string', enum: ['Job'] } },
  ],
  additionalProperties: [true, false, {}, { type: 'string' }, { type: 'integer', nullable: true }, { default: 1 }],
  patternProperties: [{ a: { type: 'string' } }],
  dependencies: [{}, { a: ['b'] }],
  definitions: [{}, { a: { type: 'string' } }],
  $ref: ['#/definitions/a'],
  $schema: ['http://json-schema.org/draft-04/schema#'],
  id: ['a'],
  title: ['a'],
  example: [1],
  externalDocs: [{ url: 'a' }],
  allOf: [[], [{ minLength: 2 }, { required: ['a'] }], [{ type: 'string' }], [{ default: 1 }]],
  anyOf: [[{ type: 'integer' }, { type: 'string' }], [{ enum: ['a'] }, { maximum: 1 }], [{ properties: { a: {} } }]],
  oneOf: [[{ required: ['a'] }, { required: ['b'] }], [{ minLength: 1 }, { minLength: 2 }], [{ nullable: true }]],
  not: [{}, { required: ['a'] }, { enum: ['a', 1] }, { 'x-kubernetes-int-or-string': true }],
  'x-kubernetes-preserve-unknown-fields': [true, false],
  'x-kubernetes-int-or-string': [true, false],
  'x-kubernetes-embedded-resource': [true, false],
  'x-kubernetes-list-type': ['atomic', 'set', 'map', 'other'],
  'x-kubernetes-list-map-keys': [[], ['k']],
  'x-kubernetes-map-type': ['atomic', 'granular', 'other'],
  'x-kubernetes-validations': [
    'true',
    'false',
    '',
    'self',
    'self ==',
    'self == oldSelf',
    'size(self) > 1',
    'self > 0',
    'has(self.a)',
    'foo',
    "self == 'a'",
    "string(self) != ''",
    'self.all(x, x == x)',
    "self.matches('(')",
    'dyn(self) == 1',
    '1 / 0 == 1',
  ].map((rule) => [{ rule }]),
}

/** Schemas that test how several keywords interact. */
const COMBINED_SCHEMAS: readonly Schema[] = [
  {},
  { 'x-kubernetes-preserve-unknown-fields': true },
  { 'x-kubernetes-int-or-string': true },
  { 'x-kubernetes-int-or-string': true, anyOf: [{ type: 'integer' }, { type: 'string' }], pattern: '^[0-9]+%$' },
  { 'x-kubernetes-int-or-string': true, 'x-kubernetes-validations': [{ rule: 'type(self) == int' }] },
  { 'x-kubernetes-int-or-string': true, maximum: 1, maxLength: 1 },
  { type: 'number', minimum: 1, exclusiveMinimum: true },
  { type: 'integer', maximum: 1, exclusiveMaximum: true },
  { type: 'integer', exclusiveMaximum: true },
  ...['set', 'atomic'].map((type) => list({ type: 'string' }, { 'x-kubernetes-list-type': type })),
  list({ type: 'string', nullable: true }, { 'x-kubernetes-list-type': 'set' }),
  list({ type: 'object', 'x-kubernetes-map-type': 'atomic' }, { 'x-kubernetes-list-type': 'set' }),
  list({ type: 'object' }, { 'x-kubernetes-list-type': 'set' }),
  ...[['k'], ['k', 'v'], ['v'], ['k', 'k'], ['none']].map((keys) =>
    list(ITEM, { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': keys }),
  ),
  list({ type: 'string' }, { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['k'] }),
  list(ITEM, { maxItems: 5, 'x-kubernetes-validations': [{ rule: "self.exists(i, i.k == 'a' && i.v > 2)" }] }),
  list(ITEM, { 'x-kubernetes-validations': [{ rule: 'self.all(i, self.exists_one(j, j.k == i.k))' }] }),
  { type: 'object', 'x-kubernetes-embedded-resource': true, 'x-kubernetes-preserve-unknown-fields': true },
  {
    type: 'object',
    'x-kubernetes-embedded-resource': true,
    properties: { spec: { type: 'object' }, metadata: { type: 'object', properties: { name: { maxLength: 1 } } } },
  },
  { type: 'object', properties: { a: { type: 'string' } }, additionalProperties: { type: 'string' } },
  { type: 'object', properties: { a: { type: 'string' } }, required: ['a'], default: {} },
  { type: 'object', properties: { a: { type: 'string', default: 'x' } }, required: ['a'], default: {}, nullable: true },
  { type: 'object', properties: { a: { type: 'string' } }, 'x-kubernetes-preserve-unknown-fields': true },
  { type: 'string', nullable: true, default: 'a' },
  { type: 'string', nullable: true, enum: ['a'] },
  ...[
    { message: 'no' },
    { message: 'a\nb' },
    { messageExpression: "'not ' + self" },
    { messageExpression: '1' },
    { messageExpression: 'self +' },
    { messageExpression: "''", message: 'other' },
    { reason: 'FieldValueForbidden' },
    { reason: 'Other' },
    { fieldPath: '.a' },
    { fieldPath: '' },
    { optionalOldSelf: true },
  ].map((more) => ({ type: 'string', 'x-kubernetes-validations': [{ rule: "self == 'a'", ...more }] })),
  ...[
    'oldSelf.hasValue()',
    'oldSelf.orValue("a") == self',
    '!oldSelf.hasValue() || oldSelf.value().size() <= self.size()',
  ].map((rule) => ({ type: 'string', 'x-kubernetes-validations': [{ rule, optionalOldSelf: true }] })),
  ...["self.a == 'b'", 'has(self.a)', '!has(self.b) || self.b > 1', 'self.c', 'self.?a.orValue("") != "b"'].map(
    (rule) => ({
      type: 'object',
      properties: { a: { type: 'string' }, b: { type: 'integer', nullable: true } },
      'x-kubernetes-validations': [{ rule, fieldPath: '.a' }],
    }),
  ),
  ...[
    'ip(self).family() == 4',
    'isIP(self)',
    'cidr(self).prefixLength() > 1',
    'url(self).getHost() == ""',
    'quantity(self).isGreaterThan(quantity("1"))',
    'isQuantity(self)',
    'duration(self) > duration("1s")',
    'timestamp(self) > timestamp("2020-01-01T00:00:00Z")',
    'int(self) > 1',
    'semver(self).major() == 1',
    '!format.dns1123Label().validate(self).hasValue()',
    'self.find("[0-9]+") == "10"',
    'self.split(".").size() == 4',
    'self.replace("a", "b") == "b"',
    'self.lowerAscii().charAt(0) == "a"',
    'self.substring(1, 2) == "a"',
    'self in ["a", "b"]',
  ].map((rule) => ({ type: 'string', maxLength: 100, 'x-kubernetes-validations': [{ rule }] })),
]

function list(items: Schema, more: Schema): Schema {
  return { type: 'array', items, ...more }
}

/** Returns a schema for each combination of type, keyword and value, followed by the schemas with several keywords. */
export function propertySchemas(): readonly Schema[] {
  const schemas = TYPES.flatMap((type) => {
    const base = type === 'array' ? { type, items: { type: 'string' } } : { type }
    const one = Object.entries(KEYWORDS).flatMap(([keyword, values]) =>
      (values as readonly unknown[]).map((value) => ({ ...base, [keyword]: value })),
    )
    return [{ type }, base, ...one]
  })
  return [...schemas, ...COMBINED_SCHEMAS]
}
