/** A shallow copy that is a real Error of the same class. `overrides` replaces properties, even those of a frozen error. */
export function copyError<T extends object>(error: T, overrides?: PropertyDescriptorMap): T {
  const copy = Object.setPrototypeOf(new Error(), Object.getPrototypeOf(error) as object) as T
  return Object.defineProperties(copy, { ...Object.getOwnPropertyDescriptors(error), ...overrides })
}
