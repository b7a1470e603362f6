// Reads the table of each operation's retries in docs/reference/original-defaults.md.
import { readFileSync } from 'node:fs'
import { readTable } from '../../../scripts/packaging/markdown.ts'

/** How long an operation keeps retrying one kind of failure. */
export interface Cell {
  readonly defaultMs: number
  /** The option that extends the retry time beyond `defaultMs`. */
  readonly option: string | undefined
}

const page = readFileSync(new URL('../../../docs/reference/original-defaults.md', import.meta.url), 'utf8')

function parseCell(cell: string): Cell {
  if (cell === 'Until stopped') return { defaultMs: Infinity, option: undefined }
  const match = /^(?:([\d.]+) s|Only with)(?:(?:, or(?: 60 s with)?)? `(waitForServerMs|timeoutMs|resilient)`)?$/.exec(
    cell,
  )
  if (!match) throw new Error(`Cannot read the cell "${cell}" in docs/reference/original-defaults.md`)
  return { defaultMs: Number(match[1] ?? 0) * 1000, option: match[2] }
}

export const TABLE: ReadonlyMap<string, Record<'outage' | 'throttling' | 'startUp', Cell>> = new Map(
  readTable(page, ['Kind', 'Outage']).map(([kind, outage, throttling, startUp]) => [
    kind!,
    { outage: parseCell(outage!), throttling: parseCell(throttling!), startUp: parseCell(startUp!) },
  ]),
)
