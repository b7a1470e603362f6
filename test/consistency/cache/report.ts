import type { RunLog, Violation } from '../sessions/run-log.ts'

const LINES_BEFORE = 12
const LINES_AFTER = 4

/** Describes the first violation of each rule, with the lines of the history that lead to it. */
export function describeViolations(seed: number, { violations, lines }: RunLog): string[] {
  return [...Map.groupBy(violations, ({ rule }) => rule)].map(([rule, all]) => {
    const first = all[0]!
    const title = `${rule}, seed ${seed}, line ${first.line}: ${first.text} (1 of ${all.length})`
    return [title, lines[0], ...excerpt(lines, first)].join('\n')
  })
}

function excerpt(lines: readonly string[], { line, since = line }: Violation): string[] {
  const start = Math.max(1, line - LINES_BEFORE)
  const cause = since < start ? [...lines.slice(since - 1, Math.min(start, since + LINES_AFTER)), '   …'] : []
  return [...cause, ...lines.slice(start, line + LINES_AFTER)]
}
