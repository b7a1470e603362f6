/** Makes `instanceof` accept instances from every copy of this package. Subclasses keep the ordinary check. */
export function recognizeAcrossCopies(type: { readonly prototype: object }, name: string): void {
  const brand = Symbol.for(`freshread.${name}`)
  Object.defineProperty(type.prototype, brand, { value: true })
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      return this === type ? brand in Object(value) : Function.prototype[Symbol.hasInstance].call(this, value)
    },
  })
}
