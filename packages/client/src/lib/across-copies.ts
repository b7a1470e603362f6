/*
 * Makes `instanceof` accept instances from every copy of this package. A class calls `markInstances` in its constructor
 * and `isInstance` in its `Symbol.hasInstance`. A `static` block would be shorter, but would prevent tree shaking.
 */

type Class = { readonly prototype: object }

export function markInstances(type: Class, name: string): void {
  const brand = brandOf(name)
  if (!(brand in type.prototype)) Reflect.defineProperty(type.prototype, brand, { value: true })
}

/** Implements `value instanceof tested`. If `tested` is a subclass of `type`, the ordinary check applies. */
export function isInstance(value: unknown, tested: Class, type: Class, name: string): boolean {
  if (tested === type && brandOf(name) in Object(value)) return true
  return Function.prototype[Symbol.hasInstance].call(tested, value)
}

function brandOf(name: string): symbol {
  return Symbol.for(`freshread.${name}`)
}
