// The rules that decide whether two builds behave differently.
import { NO_FAILURE, type Observation, caseName } from '../../consistency/operations/recording/observation.ts'

export interface Difference {
  readonly case: Observation
  /** Describes the change, such as `error.code: 404 -> absent` or `requests: more`. */
  readonly change: string
  /** The old and new value of a duration or count, such as `300 -> 800`. */
  readonly detail?: string
}

export interface PermittedDifference {
  /**
   * Why the change is permitted by docs/reference/compatibility.md. A `trade-off` makes some program worse, for example
   * because two releases contradict each other.
   */
  readonly kind: 'corrected result' | 'security fix' | 'new member or event' | 'other requests' | 'trade-off'
  readonly reason: string
  /** Text from the change's row in docs/reference/upgrading.md. A trade-off needs it, and so does any lost success. */
  readonly upgradeRow?: string
  /** Matches the names of the cases. */
  readonly cases: RegExp
  /** The permitted changes, exactly as the report prints them. The check fails if one no longer occurs. */
  readonly changes: readonly string[]
}

type Change = Omit<Difference, 'case'>

/** Durations are not compared if both are below this limit. Otherwise, a change from 0 ms to 1 ms would count. */
const MIN_MS = 100
/** The factor from which a change is reported. The clock and the jitter are fixed, so durations need little margin. */
const FACTORS = { ms: 1.1, requests: 2, writes: 2 }
/**
 * When a case's result changes, only these facts are reported. Other differences are assumed to follow from the result.
 */
const INDEPENDENT_OF_RESULT = /^(result|uncaught|stored)\b/

const variantOf = ({ operation, settings }: Observation): string => `${operation}; ${settings}`
const isHealthy = ({ failure, facts }: Observation): boolean =>
  failure === NO_FAILURE && facts['result'] === 'succeeded'
const byName = (all: readonly Observation[]) => new Map(all.map((each) => [caseName(each), each]))

/**
 * Compares the observations of two builds. `skipped` lists new operations and settings, which work only in the later
 * build.
 */
export function compare(
  before: readonly Observation[],
  after: readonly Observation[],
): { compared: Observation[]; skipped: Observation[]; differences: Difference[] } {
  const released = new Set(before.filter(isHealthy).map(variantOf))
  const skipped = after.filter((each) => isHealthy(each) && !released.has(variantOf(each)))
  const added = new Set(skipped.map(variantOf))
  const [earlier, later] = [byName(before), byName(after)]
  const compared = [...byName([...before, ...after]).values()].filter((each) => !added.has(variantOf(each)))
  const differences = compared.flatMap((each) =>
    changesOf(earlier.get(caseName(each)), later.get(caseName(each))).map((change) => ({ ...change, case: each })),
  )
  return { compared, skipped, differences }
}

function changesOf(before: Observation | undefined, after: Observation | undefined): Change[] {
  // Each case injects a failure at one request. If only one build has the case, only that build sends the request.
  if (!before || !after) return [{ change: `the failing request: ${before ? 'no longer sent' : 'new'}` }]
  if (before.failure === NO_FAILURE && !isHealthy(before)) return [{ change: 'result: succeeds in neither build' }]
  const facts = changedFacts(before.facts, after.facts)
  // If the earlier build had an uncaught exception, compare only that. It would have ended the process, so no program
  // relies on later behaviour.
  if (before.facts['uncaught']) return facts.filter(({ change }) => change.startsWith('uncaught'))
  return before.facts['result'] === after.facts['result']
    ? [...facts, ...changedAmounts(before.amounts, after.amounts)]
    : facts.filter(({ change }) => INDEPENDENT_OF_RESULT.test(change))
}

function changedFacts(before: Observation['facts'], after: Observation['facts']): Change[] {
  const paths = Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path])
  const isNewCounter = (path: string): boolean => /^session\.[^.]+$/.test(path) && !(path in before)
  const hasChangedParent = (path: string): boolean => paths.some((other) => path.startsWith(`${other}.`))
  return paths
    .filter((path) => !isNewCounter(path) && !hasChangedParent(path))
    .map((path) => ({ change: `${path}: ${before[path] ?? 'absent'} -> ${after[path] ?? 'absent'}` }))
}

function changedAmounts(before: Observation['amounts'], after: Observation['amounts']): Change[] {
  return (['ms', 'requests', 'writes'] as const).flatMap((name) => {
    const [from, to] = [before[name], after[name]]
    if (Math.max(from, to) < Math.max(FACTORS[name] * Math.min(from, to), name === 'ms' ? MIN_MS : 1)) return []
    return [{ change: `${name}: ${to > from ? 'more' : 'fewer'}`, detail: `${from} -> ${to}` }]
  })
}

/**
 * Returns the differences that no entry permits, and the permitted changes that did not occur. An `inherited` entry need
 * not occur, because it comes from a release's commit, where nobody can remove it.
 */
export function judge(
  differences: readonly Difference[],
  permitted: readonly PermittedDifference[],
  inherited: readonly PermittedDifference[] = [],
): { unexplained: Difference[]; unused: string[] } {
  const rulesOf = ({ reason, cases, changes }: PermittedDifference) =>
    changes.map((change) => ({
      name: `"${change}" (${reason})`,
      matches: (difference: Difference) => difference.change === change && cases.test(caseName(difference.case)),
    }))
  const ownRules = permitted.flatMap(rulesOf)
  const rules = [...ownRules, ...inherited.flatMap(rulesOf)]
  return {
    unexplained: differences.filter((difference) => !rules.some(({ matches }) => matches(difference))),
    unused: ownRules.filter(({ matches }) => !differences.some(matches)).map(({ name }) => name),
  }
}

/** Describes each entry whose kind contradicts its changes, or whose row is missing from the page about upgrading. */
export function misfiled(permitted: readonly PermittedDifference[], upgradePage: string): string[] {
  const rows = upgradePage.split('\n').filter((line) => line.startsWith('|'))
  return permitted.flatMap(({ kind, reason, upgradeRow, changes }) => {
    if (kind === 'other requests' && changes.some((change) => /^(result|value|stored|uncaught)\b/.test(change)))
      return `"${reason}" changes a result, so its kind cannot be "other requests"`
    const isLoss = kind === 'trade-off' || changes.some((change) => change.startsWith('result: succeeded ->'))
    const hasRow = upgradeRow && rows.some((row) => row.includes(upgradeRow))
    return isLoss && !hasRow ? `"${reason}" is a loss, so "upgradeRow" must quote its row in upgrading.md` : []
  })
}
