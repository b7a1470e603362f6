/** The names of the options in `T`. The type makes the compiler report an option that the list lacks. */
export type OptionNames<T> = { readonly [Name in keyof T]-?: true }

/**
 * Throws a TypeError if `options` is not an object, or sets an option that is not in `names`. JavaScript has no type
 * checker to report it, and TypeScript checks only object literals.
 *
 * @param owner the function or class that the error names
 * @param remedyFor returns where a misplaced option belongs. By default, the error lists the valid names
 */
export function checkOptionNames(
  owner: string,
  options: object | undefined,
  names: object,
  remedyFor?: (name: string) => string | undefined,
): void {
  if (options === undefined) return
  if (typeof options !== 'object' || options === null) {
    throw new TypeError(`${owner}: options must be an object; the options are ${Object.keys(names).join(', ')}`)
  }
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(names, name) || Reflect.get(options, name) === undefined) continue
    const remedy = remedyFor?.(name) ?? `the options are ${Object.keys(names).join(', ')}`
    throw new TypeError(`${owner}: unknown option "${name}"; ${remedy}`)
  }
}
