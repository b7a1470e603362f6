// Describes the values that overwriting a conflict would replace.
import type { EditConflictError } from '@freshread/client'
import { structuredPatch } from 'diff'
import { valueAt } from './fields.ts'

/** The search for the shortest diff is quadratic in the number of added and removed lines. */
const MAX_EDIT_LENGTH = 2000
/** A longer value is hard to compare by eye. */
const MAX_SHORT_LENGTH = 80

const REPLACED =
  'The server has restarted, or the object was deleted and created again, or restored from a backup. Overwriting stores exactly your text, and removes any other key below.'

/** The changes from a field's stored value to the user's. */
export interface FieldDiff {
  readonly field: string
  /** In the unified format. */
  readonly lines: readonly string[]
}

export interface ConflictReport {
  /** Names each field on a line of its own, with its stored value if that is short. */
  readonly text: string
  readonly diffs: readonly FieldDiff[]
}

export function describeConflict({ paths, current, merged }: EditConflictError): ConflictReport {
  const diffs: FieldDiff[] = []
  const lines = paths.map((path) => {
    const field = path.join('.')
    if (field === 'metadata.uid') return REPLACED
    const stored = valueAt(current, path)
    const diff = stored === undefined ? [] : diffOf(textOf(stored), textOf(valueAt(merged, path)))
    if (diff.length === 0) return `${field}: ${JSON.stringify(stored) ?? 'removed'}`
    diffs.push({ field, lines: diff })
    return `${field}: see the diff`
  })
  return { text: ['your edit conflicts with these changes by another client.', ...lines].join('\n'), diffs }
}

/** Returns no lines for short values of one line, or if the values have too little in common. */
function diffOf(stored: string, own: string): readonly string[] {
  if (!stored.includes('\n') && !own.includes('\n')) {
    return stored.length > MAX_SHORT_LENGTH && stored !== own ? [`-${stored}`, `+${own}`] : []
  }
  const patch = structuredPatch('', '', stored, own, '', '', { context: 2, maxEditLength: MAX_EDIT_LENGTH })
  return patch?.hunks.flatMap(({ oldStart, lines }) => [`@@ line ${oldStart}`, ...lines]) ?? []
}

function textOf(value: unknown): string {
  if (typeof value === 'object' && value !== null) return `${JSON.stringify(value, undefined, 2)}\n`
  return String(value ?? '')
}
