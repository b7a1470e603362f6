/*
 * Makes `instanceof` accept instances from every copy of this package. A class calls `markInstances` in its constructor
 * and `isInstance` in its `Symbol.hasInstance`. A `static` block would be shorter, but would prevent tree shaking.
 */
import { ownError } from './caller-stack.ts'
import { BUILD_ID } from './shared-state.ts'
import { describeSecret } from './validate.ts'

type Class = { readonly prototype: object }

export function markInstances(type: Class, name: string): void {
  const brand = brandOf(name)
  if (!(brand in type.prototype)) Reflect.defineProperty(type.prototype, brand, { value: BUILD_ID })
}

/** Implements `value instanceof tested`. If `tested` is a subclass of `type`, the ordinary check applies. */
export function isInstance(value: unknown, tested: Class, type: Class, name: string): boolean {
  if (tested === type && brandOf(name) in Object(value)) return true
  return Function.prototype[Symbol.hasInstance].call(tested, value)
}

/** Whether an instance of a marked class comes from this build, so that its internal members are the expected ones. */
export function isOfThisBuild(instance: object, name: string): boolean {
  return Reflect.get(instance, brandOf(name)) === BUILD_ID
}

/** The error for a value that lacks this build's internals, such as an object of another version or a test double. */
export function foreignError(expected: string, value: unknown): TypeError {
  const remedy =
    value === Object(value)
      ? '. If it comes from another version of @freshread/client, install only one version. In a test, use the mock server or the "fetch" option'
      : ''
  return ownError(new TypeError(`Expected ${expected}, got ${describeSecret(value)}${remedy}`))
}

function brandOf(name: string): symbol {
  return Symbol.for(`freshread.${name}`)
}
