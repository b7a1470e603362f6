import { expect, it } from 'vitest'
import type { Verdict } from '../status/cause/judge.ts'
import { ObstacleVerdicts } from './obstacle-verdicts.ts'

const IMAGE: Verdict = { text: 'image', obstacle: { warnAfterMs: 60_000, isOnlyInEvents: false } }
const CRASH: Verdict = { text: 'crash', obstacle: { warnAfterMs: 300_000, isOnlyInEvents: false } }
const MOUNT: Verdict = { text: 'mount', obstacle: { warnAfterMs: 60_000, isOnlyInEvents: true } }
const RESTARTED: Verdict = { text: 'running', hasRestarted: true }
const CLEAR: Verdict = { text: 'starting' }
const FAILED: Verdict = { text: '', isIncomplete: true }

/** Records one verdict every ten seconds, from ten seconds after the last progress. */
function stallAfter(verdicts: readonly Verdict[]): ObstacleVerdicts {
  const history = new ObstacleVerdicts(0)
  for (const [index, verdict] of verdicts.entries()) history.record({}, verdict, (index + 1) * 10_000)
  return history
}

it.each<[string, Verdict[], number]>([
  ['counts from the search that finds it', [CLEAR, IMAGE], 80],
  ['counts from the last progress if only an Event shows it', [CLEAR, MOUNT], 60],
  ['keeps its count if it turns into another', [IMAGE, CRASH], 310],
  ['keeps its count between two crashes', [CRASH, RESTARTED, CRASH], 310],
  ['keeps its count if a list fails', [IMAGE, FAILED], 70],
  ['counts again after a search without one', [IMAGE, CLEAR, IMAGE], 90],
])('an obstacle %s', (_, verdicts, second) => {
  expect(stallAfter(verdicts).needsWarning((second - 1) * 1000)).toBe(false)
  expect(stallAfter(verdicts).needsWarning(second * 1000)).toBe(true)
})

it.each([CLEAR, RESTARTED])('needs no warning after the verdict %j', (verdict) => {
  expect(stallAfter([CRASH, verdict]).needsWarning(3_600_000)).toBe(false)
})

it('needs a warning at a check whose timers have fired a few milliseconds early', () => {
  expect(stallAfter([IMAGE]).needsWarning(69_997)).toBe(true)
})
