// Reads the table of each operation's retries in docs/reference/session.md.
import { readFileSync } from 'node:fs'
import { readTable } from '../../../scripts/packaging/markdown.ts'

/** How long an operation keeps retrying one kind of failure. */
export interface Cell {
  readonly defaultMs: number
  /** The option that replaces `defaultMs`. */
  readonly option: 'timeoutMs' | 'waitForServerMs' | undefined
}

const page = readFileSync(new URL('../../../docs/reference/session.md', import.meta.url), 'utf8')

function parseCell(cell: string): Cell {
  if (cell === 'Until stopped') return { defaultMs: Infinity, option: undefined }
  // The text above the table says that its 60 seconds are the default of this option.
  if (cell === '60 s') return { defaultMs: 60_000, option: 'waitForServerMs' }
  const match = /^(\d+) s(, or `timeoutMs`)?$/.exec(cell)
  if (!match) throw new Error(`Cannot read the cell "${cell}" in docs/reference/session.md`)
  return { defaultMs: Number(match[1]) * 1000, option: match[2] ? 'timeoutMs' : undefined }
}

export const TABLE: ReadonlyMap<string, Record<'outage' | 'throttling' | 'startUp', Cell>> = new Map(
  readTable(page, ['Kind', 'Examples', 'Outage']).map(([kind, , outage, throttling, startUp]) => [
    kind!,
    { outage: parseCell(outage!), throttling: parseCell(throttling!), startUp: parseCell(startUp!) },
  ]),
)
