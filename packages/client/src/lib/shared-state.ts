/** A hash of the package's sources, which the build defines. */
declare const __FRESHREAD_BUILD__: string | undefined

/** Identifies this build. Keys of shared state include it, because another build may expect another data shape. */
export const BUILD_ID: string = typeof __FRESHREAD_BUILD__ === 'string' ? __FRESHREAD_BUILD__ : 'source'

/** Returns a value that all copies of this build in the process share. See design/decisions/shared-state.md. */
export function sharedState<Value>(name: string, create: () => Value): Value {
  const key = Symbol.for(`freshread.${name}.${BUILD_ID}`)
  if (!(key in globalThis)) Object.defineProperty(globalThis, key, { value: create(), configurable: true })
  return Reflect.get(globalThis, key) as Value
}
