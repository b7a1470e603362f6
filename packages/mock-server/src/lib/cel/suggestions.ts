/*
 * Suggests declared names for an undeclared one (`cel-go: common/env/catalog.go`). The suggestions are part of the
 * server's error messages, so the limits are upstream's.
 */

const MAX_SUGGESTIONS = 2
const MAX_COMPARISONS = 64 * 64

/** Returns the declared names that are closest to `name`, or else those that start with it. */
export function similarNames(name: string, declared: ReadonlySet<string>): readonly string[] {
  if (declared.has(name)) return [name]
  const candidates = [...declared]
    .filter((one) => one.includes('.') === name.includes('.'))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
  const limit = name.length <= 3 ? 1 : Math.max(2, Math.floor(name.length / 3))
  const distances = candidates.map((one) => editDistance(name, one))
  const least = Math.min(...distances)
  const found =
    least <= limit
      ? candidates.filter((_, i) => distances[i] === least)
      : candidates.filter((one) => name.length >= 2 && one.startsWith(name))
  return found.slice(0, MAX_SUGGESTIONS)
}

/** Formats the error for an undeclared name. A macro with the wrong arguments is declared, and gets no suggestion. */
export function undeclaredMessage(name: string, similar: readonly string[]): string {
  const names = similar.filter((one) => one !== name).map((one) => `'${one}'`)
  return `undeclared reference to '${name}'${names.length === 0 ? '' : ` (did you mean ${names.join(' or ')}?)`}`
}

/** Counts the insertions, deletions, substitutions and transpositions, and gives up early on dissimilar names. */
function editDistance(a: string, b: string): number {
  const [shorter, longer] = [Math.min(a.length, b.length), Math.max(a.length, b.length)]
  if (longer >= 16 && longer * 2 >= shorter * 3) return longer - shorter
  if (a.length * b.length > MAX_COMPARISONS) return Infinity
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)]
  for (let i = 1; i <= a.length; i++) {
    const [above, row] = [rows[i - 1]!, [i]]
    for (let j = 1; j <= b.length; j++) {
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      const substituted = above[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)
      row.push(Math.min(above[j]! + 1, row[j - 1]! + 1, substituted, isSwapped ? rows[i - 2]![j - 2]! + 1 : Infinity))
    }
    if (Math.min(...row) > Math.floor(longer / 3)) return Infinity
    rows.push(row)
  }
  return rows[a.length]![b.length]!
}
