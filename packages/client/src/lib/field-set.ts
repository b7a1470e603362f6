/**
 * A set of field paths in the `FieldsV1` format. A key is `f:NAME` for a field, `k:KEYS` or `v:VALUE` for a list item, or
 * `.` for the path itself. A path without children is `{}`.
 */
export interface FieldSet {
  readonly [key: string]: FieldSet
}

export function childKeys(set: FieldSet): string[] {
  return Object.keys(set).filter((key) => key !== '.')
}

/** Whether a `FieldsV1` node includes the field itself, rather than only some of the field's children. */
export function isMember(set: FieldSet | undefined): boolean {
  return !!set && ('.' in set || childKeys(set).length === 0)
}

export function union(first: FieldSet, second: FieldSet): FieldSet {
  const keys = new Set([...childKeys(first), ...childKeys(second)])
  const children = [...keys].map((key): [string, FieldSet] => {
    const [a, b] = [first[key], second[key]]
    if (!a || !b) return [key, a ?? b!]
    const both = union(a, b)
    return [key, (isMember(a) || isMember(b)) && !isMember(both) ? { '.': {}, ...both } : both]
  })
  return Object.fromEntries(children)
}

/** Whether any leaf path of `first` also occurs in `second`. */
export function overlaps(first: FieldSet, second: FieldSet): boolean {
  return childKeys(first).some((key) => {
    const [a, b] = [first[key]!, second[key]]
    return !!b && (childKeys(a).length === 0 || overlaps(a, b))
  })
}
