import * as fc from 'fast-check'

const fail = (): never => {
  throw new Error('The thrown value was inspected without care')
}

/** The fields by which the client recognizes errors, with values that it would expect. */
const FIELDS: Record<string, unknown[]> = {
  name: ['KubeError', 'TypeError', 'TimeoutError', 'AbortError'],
  message: ['fetch failed'],
  stack: ['Error\n    at f (a.js:1:1)'],
  code: [401, 404, 409, 410, 429, 503, 'ECONNRESET', 'CERT_HAS_EXPIRED'],
  reason: ['NotFound'],
  status: [404, { kind: 'Status' }, { kind: 'Status', message: 1n, details: { causes: 1 } }],
  statusCode: [404, 503],
  headers: [{}],
  response: [{}, { headers: {} }, { headers: null }, { headers: { get: fail } }, { headers: new Headers() }],
  body: ['{'],
  isAxiosError: [true],
  config: [{}],
  errors: [[null]],
  cause: [new Error('cause')],
}

const unreadable = (target: object): object =>
  Object.defineProperties(target, Object.fromEntries(Object.keys(FIELDS).map((name) => [name, { get: fail }])))

const odd = fc
  .constantFrom<() => unknown>(
    ...[undefined, null, 0, 1n, '', 'text', false, Symbol('thrown')].map((value) => () => value),
    () => Object.create(null),
    () => [Object.create(null)],
    () => ({ toString: fail }),
    () => unreadable({}),
    () => unreadable(new TypeError('unreadable')),
    () => fail,
  )
  .map((create) => create())

const descriptorOf = (expected: unknown[]): fc.Arbitrary<PropertyDescriptor | undefined> =>
  fc.oneof(
    { weight: 4, arbitrary: fc.constant(undefined) },
    { weight: 5, arbitrary: fc.constantFrom(...expected).map((value) => ({ value, writable: true })) },
    odd.map((value) => ({ value, writable: true })),
    fc.constantFrom(
      { get: fail },
      {
        get(this: unknown) {
          return this
        },
      },
    ),
  )

const lookAlike = fc
  .tuple(
    fc.constantFrom<() => object>(
      () => ({}),
      () => Object.create(null),
      () => new TypeError('failed'),
    ),
    fc.record(Object.fromEntries(Object.entries(FIELDS).map(([name, values]) => [name, descriptorOf(values)]))),
    fc.boolean(),
  )
  .map(([create, fields, isFrozen]) => {
    const value = create()
    for (const [name, field] of Object.entries(fields))
      if (field) Object.defineProperty(value, name, { ...field, enumerable: true })
    return isFrozen ? Object.freeze(value) : value
  })

/** Values that an application or another library might throw. */
export const thrownValues: fc.Arbitrary<unknown> = fc.oneof(odd, { weight: 4, arbitrary: lookAlike })
