/** Reads a property whose symbol is private to Node. */
export function symbolProperty(object: object, description: string): unknown {
  const key = Object.getOwnPropertySymbols(object).find((symbol) => symbol.description === description)
  return key === undefined ? undefined : Reflect.get(object, key)
}
