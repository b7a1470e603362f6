type Method = (...args: unknown[]) => unknown

/** Views are shared by the identity of their `transform`, so an instance must give the same function each time. */
const boundMethods: WeakMap<object, Map<Method, Method>> = /* @__PURE__ */ new WeakMap()

/** Reads an inherited member of `instance`. A method of its class is bound, because it is later called without it. */
export function inheritedValue(instance: object, name: string): unknown {
  const value: unknown = Reflect.get(instance, name)
  if (typeof value !== 'function' || !isMethod(instance, name)) return value
  return boundMethods
    .getOrInsertComputed(instance, () => new Map())
    .getOrInsertComputed(value as Method, (method) => method.bind(instance))
}

/** A getter or an object of defaults may hold a function that binding would break, such as an axios instance. */
function isMethod(owner: object | null, name: string): boolean {
  if (!owner) return false
  const member = Object.getOwnPropertyDescriptor(owner, name)
  return member ? !member.get && !member.enumerable : isMethod(Object.getPrototypeOf(owner), name)
}
