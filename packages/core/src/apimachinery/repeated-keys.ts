// The last of two equal keys wins, as in kubectl. Charts often repeat a label or a whole block, so a repeated key is an
// error only if it loses data.

/** A key that occurs again in the same map. */
export interface RepeatedKey {
  /** The parsed map, which has the key's last value. */
  readonly map: object
  readonly key: string
  readonly line: number
  /** The value that this occurrence has replaced. */
  readonly earlier: unknown
}

/** Whether the key's last value loses or changes the contents of a map or list, or changes an object's kind. */
export function losesData({ map, key, earlier }: RepeatedKey): boolean {
  const hasContents = typeof earlier === 'object' && Object.keys(earlier ?? {}).length > 0
  const isKindOfObject = key === 'kind' && ('metadata' in map || 'items' in map)
  return (hasContents || isKindOfObject) && !contains(Reflect.get(map, key), earlier)
}

/**
 * Describes a repeated key, and its remedy.
 *
 * @param quotedKey omit it for a Secret, whose value can turn into keys if it is indented wrongly
 */
export function describeRepeat({ key, line }: RepeatedKey, quotedKey: string | undefined): string {
  const remedy = /^(apiVersion|kind|metadata|items)$/.test(key) ? 'separate documents with "---"' : 'merge the two'
  return `line ${line} repeats ${quotedKey ? `the key ${quotedKey}` : 'a key'}; ${remedy}, or remove one`
}

/** Whether `whole` has every field and list item of `part`, with the same value. */
export function contains(whole: unknown, part: unknown): boolean {
  if (Array.isArray(part)) {
    if (!Array.isArray(whole)) return false
    // The list may have further items anywhere, but must keep the order.
    let found = 0
    for (const item of whole) if (found < part.length && contains(item, part[found])) found++
    return found === part.length
  }
  if (typeof part === 'object' && part !== null) {
    if (typeof whole !== 'object' || whole === null || Array.isArray(whole)) return false
    return Object.entries(part).every(([key, value]) => contains(Reflect.get(whole, key), value))
  }
  // A caller may have converted the bigints that remain in the document.
  return (part ?? null) === null || whole === part || (typeof part === 'bigint' && whole === Number(part))
}
