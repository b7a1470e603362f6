// Finds the differing parts of a diff's changed lines.
import { diffChars } from 'diff'

/** Beyond this many changed characters, separate marks would be slow to find and hard to read. */
const MAX_EDIT_LENGTH = 40
/** The unchanged characters that remain on each side of a mark. */
const CONTEXT_LENGTH = 30

export interface LinePart {
  readonly text: string
  readonly isChanged: boolean
}

/** Splits each line of a unified diff, without its prefix. A line is compared with the line that replaces it, if any. */
export function partsOf(lines: readonly string[]): readonly (readonly LinePart[])[] {
  const parts = lines.map((line): readonly LinePart[] => [{ text: line.slice(1), isChanged: false }])
  let removed: number[] = []
  for (const [index, line] of lines.entries()) {
    if (line.startsWith('-')) removed.push(index)
    else if (line.startsWith('+')) {
      const old = removed.shift()
      if (old !== undefined) [parts[old], parts[index]] = compare(lines[old]!.slice(1), line.slice(1))
    }
    // A backslash starts the note about a missing last line break.
    else if (!line.startsWith('\\')) removed = []
  }
  return parts
}

function compare(stored: string, own: string): [readonly LinePart[], readonly LinePart[]] {
  const changes = diffChars(stored, own, { maxEditLength: MAX_EDIT_LENGTH })
  if (changes === undefined) return [aroundChange(stored, own), aroundChange(own, stored)]
  const without = (side: 'added' | 'removed'): readonly LinePart[] =>
    changes.filter((change) => !change[side]).map(({ value, added, removed }) => partOf(value, added || removed))
  return [without('added'), without('removed')]
}

/** Marks everything between the common start and the common end. */
function aroundChange(line: string, other: string): readonly LinePart[] {
  const [own, theirs] = [Array.from(line), Array.from(other)]
  const shortest = Math.min(own.length, theirs.length)
  let [start, end] = [0, 0]
  while (start < shortest && own[start] === theirs[start]) start++
  while (start + end < shortest && own.at(-1 - end) === theirs.at(-1 - end)) end++
  const pieces = [own.slice(0, start), own.slice(start, own.length - end), own.slice(own.length - end)]
  return pieces.map((piece, index) => partOf(piece.join(''), index === 1)).filter(({ text }) => text !== '')
}

/** Shortens a long unchanged part, which would push the marks out of view. */
function partOf(text: string, isChanged: boolean): LinePart {
  if (isChanged || text.length <= 3 * CONTEXT_LENGTH) return { text, isChanged }
  return { text: `${text.slice(0, CONTEXT_LENGTH)} … ${text.slice(-CONTEXT_LENGTH)}`, isChanged }
}
