import { caseName } from '../../consistency/operations/recording/observation.ts'
import type { Difference } from './compare.ts'

const MOST_SERIOUS_FIRST = [
  /^uncaught/,
  /^result.*kept running$/,
  /^result/,
  /^(stored|sent|writes)/,
  /^(value|error)/,
  /^/,
]
const MAX_NAMES = 8

const rankOf = ({ change }: Difference): number => MOST_SERIOUS_FIRST.findIndex((pattern) => pattern.test(change))

/** One paragraph for each cause. Changes that occur in exactly the same cases count as one cause. */
export function report(differences: readonly Difference[], isVerbose = false): string[] {
  const sorted = differences.toSorted((a, b) => rankOf(a) - rankOf(b))
  const byChange = Map.groupBy(sorted, ({ change }) => change)
  const byCause = Map.groupBy(byChange.values(), (group) => group.map((each) => caseName(each.case)).join('\n'))
  return [...byCause.values()].map((groups) => {
    const cases = groups[0]!
    const examples = cases.slice(0, isVerbose ? Infinity : 1).map((each, index) => {
      const details = groups.flatMap((group) => group[index]!.detail ?? [])
      return `    ${caseName(each.case)}${details.length > 0 ? ` (${details.join(', ')})` : ''}`
    })
    return [
      ...groups.map(([first]) => first!.change),
      `  Operations: ${summarize(cases.map((each) => each.case.operation))}`,
      `  Failures: ${summarize(cases.map((each) => each.case.failure))}`,
      `  Settings: ${summarize(cases.map((each) => each.case.settings))}`,
      `  Cases: ${cases.length}`,
      ...examples,
    ].join('\n')
  })
}

export function summarize(all: readonly string[]): string {
  const names = [...new Set(all)]
  return (
    names.slice(0, MAX_NAMES).join('; ') + (names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '')
  )
}
