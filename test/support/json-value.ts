import * as fc from 'fast-check'

/**
 * Generates any JSON value. fast-check's `jsonValue` leaves most nested arrays and objects empty, and has no option
 * against that. Only `size: 'max'` makes the length of a collection independent of its depth.
 */
export function jsonValue({ maxDepth = Infinity }: { maxDepth?: number } = {}): fc.Arbitrary<fc.JsonValue> {
  const depthIdentifier = fc.createDepthIdentifier()
  const number = fc.double({ noDefaultInfinity: true, noNaN: true })
  return fc.letrec<{ value: fc.JsonValue }>((tie) => ({
    value: fc.oneof(
      { maxDepth, depthIdentifier },
      fc.oneof(fc.boolean(), number, fc.string(), fc.constant(null)),
      fc.array(tie('value'), { maxLength: 10, size: 'max', depthIdentifier }),
      fc.dictionary(fc.string(), tie('value'), { maxKeys: 10, size: 'max', depthIdentifier, noNullPrototype: true }),
    ),
  })).value
}
