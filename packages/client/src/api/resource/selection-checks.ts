// Refuses selections that look narrow, but would select every object.

export function checkNotPredicate(owner: string, options: unknown): void {
  if (typeof options !== 'function') return
  throw new TypeError(
    `${owner}: options must be an object, got a function. Pass { labelSelector }, or filter the result`,
  )
}

/** Throws if a `deleteCollection` has selectors, and all of them are `undefined` or blank. */
export function checkSelectsSome(options: object): void {
  const selectors = (Object.entries(options) as [string, string | undefined][]).filter(([name]) =>
    /^(label|field|shard)Selector$/.test(name),
  )
  if (selectors.length === 0 || selectors.some(([, value]) => value?.trim())) return
  throw new TypeError(
    `deleteCollection: option "${selectors[0]![0]}" is empty or undefined. Check its variable, or omit the option to delete every object`,
  )
}
