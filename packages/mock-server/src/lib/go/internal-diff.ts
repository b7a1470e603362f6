import { goJSON } from '@freshread/core/apiserver'
import { internalValue } from './internal-value.ts'

/** The number of unchanged lines to show before and after each change. */
const CONTEXT = 3
/**
 * The input length at which the `autojunk` heuristic of Python's `difflib` applies. In an input this long, a line that
 * accounts for more than about 1% of all lines, such as `},`, cannot start a run of matching lines.
 */
const AUTOJUNK_MIN_LINES = 200
/**
 * The search for matching lines stops after scanning this many lines. The diff then shows all unmatched lines as
 * changed.
 */
const MAX_SCANNED_LINES = 20_000_000

/**
 * Returns the unified diff that kube-apiserver includes in an error about a forbidden update
 * (`apimachinery: pkg/util/diff: Diff`). Both values are first converted to the JSON of their internal Go type.
 *
 * @param type the name of the internal Go type, as for {@link internalValue}
 */
export function internalDiff(type: string, before: unknown, after: unknown): string {
  return unifiedDiff(linesOf(internalValue(type, before)), linesOf(internalValue(type, after)))
}

function linesOf(value: unknown): string[] {
  const lines: string[] = []
  addLines(lines, value, '', '', '')
  return lines
}

/** Appends a value's JSON lines, like `json.MarshalIndent` with an indent of one space. */
function addLines(lines: string[], value: unknown, indent: string, name: string, end: string): void {
  const keys = typeof value === 'object' && value !== null ? Object.keys(value) : []
  if (keys.length === 0) {
    lines.push(`${indent}${name}${goJSON(value)}${end}`)
    return
  }
  const isList = Array.isArray(value)
  const members = value as Readonly<Record<string, unknown>>
  const below = `${indent} `
  const last = keys.at(-1)
  lines.push(`${indent}${name}${isList ? '[' : '{'}`)
  for (const key of keys)
    addLines(lines, members[key], below, isList ? '' : `${goJSON(key)}: `, key === last ? '' : ',')
  lines.push(`${indent}${isList ? ']' : '}'}${end}`)
}

interface Match {
  readonly a: number
  readonly b: number
  readonly size: number
}

/**
 * Returns a unified diff without file headers. It uses the algorithm of Python's `difflib`, which matches the longest run
 * of equal lines first, and then recurses on both sides of that run. The output can differ from a minimal diff.
 */
function unifiedDiff(a: readonly string[], b: readonly string[]): string {
  let text = ''
  for (const group of grouped(matchesOf(a, b))) {
    const [first, last] = [group[0]!, group.at(-1)!]
    const from = { a: first.a - Math.min(CONTEXT, first.before), b: first.b - Math.min(CONTEXT, first.before) }
    const after = Math.min(CONTEXT, last.after)
    text += `@@ -${range(from.a, last.endA + after)} +${range(from.b, last.endB + after)} @@\n`
    let shown = from.a
    const print = (mark: string, lines: readonly string[]): void => {
      for (const line of lines) text += `${mark}${line}\n`
    }
    for (const change of group) {
      print(' ', a.slice(shown, change.a))
      print('-', a.slice(change.a, change.endA))
      print('+', b.slice(change.b, change.endB))
      shown = change.endA
    }
    print(' ', a.slice(shown, last.endA + after))
  }
  return text
}

/** A range of `a` that is replaced by a range of `b`. `before` and `after` count the equal lines around it. */
interface Change {
  readonly a: number
  readonly endA: number
  readonly b: number
  readonly endB: number
  readonly before: number
  readonly after: number
}

/** Groups nearby changes into hunks. */
function grouped(matches: readonly Match[]): Change[][] {
  const groups: Change[][] = []
  let previous: Match = { a: 0, b: 0, size: 0 }
  for (const match of matches) {
    const [a, b] = [previous.a + previous.size, previous.b + previous.size]
    if (a < match.a || b < match.b) {
      const change = { a, endA: match.a, b, endB: match.b, before: previous.size, after: match.size }
      const isNear = groups.length > 0 && previous.size <= 2 * CONTEXT
      if (isNear) groups.at(-1)!.push(change)
      else groups.push([change])
    }
    previous = match
  }
  return groups
}

function range(start: number, end: number): string {
  const length = end - start
  if (length === 1) return String(start + 1)
  return `${length === 0 ? start : start + 1},${length}`
}

/**
 * Returns the runs of lines that `a` and `b` have in common, in order. Adjacent runs are merged. The last entry is an
 * empty run that marks the end of both inputs.
 */
function matchesOf(a: readonly string[], b: readonly string[]): Match[] {
  const places = indexLines(b)
  const inB = a.map((line) => places.get(line) ?? [])
  const found: Match[] = []
  const open: [fromA: number, endA: number, fromB: number, endB: number][] = [[0, a.length, 0, b.length]]
  let scanned = 0
  for (let part = open.pop(); part !== undefined && scanned < MAX_SCANNED_LINES; part = open.pop()) {
    const [fromA, endA, fromB, endB] = part
    scanned += endA - fromA
    const match = longestMatch(a, b, inB, part)
    if (match.size === 0) continue
    found.push(match)
    if (fromA < match.a && fromB < match.b) open.push([fromA, match.a, fromB, match.b])
    const [nextA, nextB] = [match.a + match.size, match.b + match.size]
    if (nextA < endA && nextB < endB) open.push([nextA, endA, nextB, endB])
  }
  found.sort((x, y) => x.a - y.a)
  const joined: Match[] = []
  for (const match of [...found, { a: a.length, b: b.length, size: 0 }]) {
    const last = joined.at(-1)
    if (last !== undefined && match.size > 0 && last.a + last.size === match.a && last.b + last.size === match.b) {
      joined[joined.length - 1] = { ...last, size: last.size + match.size }
    } else joined.push(match)
  }
  return joined
}

/**
 * Maps each line's text to the indexes at which it occurs. Very frequent lines are omitted if the input has at least
 * {@link AUTOJUNK_MIN_LINES} lines.
 */
function indexLines(lines: readonly string[]): ReadonlyMap<string, readonly number[]> {
  const places = new Map<string, number[]>()
  lines.forEach((line, i) => {
    places.getOrInsertComputed(line, () => []).push(i)
  })
  if (lines.length < AUTOJUNK_MIN_LINES) return places
  const maxOccurrences = Math.floor(lines.length / 100) + 1
  return new Map([...places].filter(([, at]) => at.length <= maxOccurrences))
}

const NO_RUNS: ReadonlyMap<number, number> = new Map()

/** Finds the longest run of equal lines within the given ranges. The earliest run wins a tie. */
function longestMatch(
  a: readonly string[],
  b: readonly string[],
  inB: readonly (readonly number[])[],
  [fromA, endA, fromB, endB]: readonly [number, number, number, number],
): Match {
  let best = { a: fromA, b: fromB, size: 0 }
  /**
   * The matching runs that end at line `i - 1` of `a`. The key is the run's last index in `b`, and the value is its
   * length.
   */
  let runs = NO_RUNS
  for (let i = fromA; i < endA; i++) {
    let next: Map<number, number> | undefined
    for (const j of inB[i]!) {
      if (j < fromB) continue
      if (j >= endB) break
      const size = (runs.get(j - 1) ?? 0) + 1
      next ??= new Map()
      next.set(j, size)
      if (size > best.size) best = { a: i - size + 1, b: j - size + 1, size }
    }
    runs = next ?? NO_RUNS
  }
  let { a: startA, b: startB, size } = best
  for (; startA > fromA && startB > fromB && a[startA - 1] === b[startB - 1]; size++) {
    startA--
    startB--
  }
  while (startA + size < endA && startB + size < endB && a[startA + size] === b[startB + size]) size++
  return { a: startA, b: startB, size }
}
