/** Raise this when the shape of a shared value changes, so that copies of different versions keep their own. */
const REVISION = 1

/** Returns a value that all copies of this package in the process share. Bundlers such as Next.js load several. */
export function sharedState<Value>(name: string, create: () => Value): Value {
  const key = Symbol.for(`freshread.${name}.${REVISION}`)
  if (!(key in globalThis)) Object.defineProperty(globalThis, key, { value: create(), configurable: true })
  return Reflect.get(globalThis, key) as Value
}
