import { projected } from './growth.ts'
import type { Cost } from './run-case.ts'
import type { Outcome } from './supervised.ts'

/** The largest input size, which is just below the server's request limit of 3 MiB. */
export const LARGEST = 3_000_000
/** About the size of the largest storable object. Larger objects are rejected, so they cannot test reads or updates. */
const MAX_STORED_BYTES = 1_450_000
/** Every case is tried at this size. */
const INITIAL_BYTES = 200_000
/** An expensive case also runs at this smaller size, to estimate how its cost grows. */
const SMALLER_BYTES = 50_000

/** The cost limits that apply to every request. */
export interface Budget {
  /** The CPU time limit, in milliseconds. */
  readonly cpuMs: number
  /** Milliseconds for which a read may block other requests. A write may block them for all of `cpuMs`. */
  readonly heldMs: number
}

/** The result of measuring one case. */
export interface Finding {
  readonly name: string
  /** The input size at which the case was measured. */
  readonly bytes: number
  /** The request that used the most CPU time. `longest` is the read that blocked other requests longest. */
  readonly dearest?: Cost | undefined
  readonly longest?: Cost | undefined
  /** Why the case failed, or `undefined` if it passed. */
  readonly complaint?: string | undefined
}

/** Runs one case at one size. */
export type Run = (name: string, bytes: number) => Promise<Outcome>

/**
 * Checks that a case stays within the budget at every size. The case passes at once if its first run is so cheap that
 * even quadratic growth would fit. Otherwise its cost is extrapolated, and it runs at the largest sizes only if that
 * estimate exceeds the budget.
 */
export async function examine(name: string, budget: Budget, run: Run): Promise<Finding> {
  const tried = await lowestCosts(name, INITIAL_BYTES, run, (costs) =>
    costs.every((cost) => isWithin(cost, budget, TIMES ** 2)),
  )
  if ('failed' in tried) return { name, bytes: INITIAL_BYTES, complaint: tried.failed }
  const finding = judge(name, INITIAL_BYTES, tried.costs, budget)
  if (finding.complaint !== undefined || tried.costs.every((cost) => isWithin(cost, budget, TIMES ** 2))) return finding

  const smaller = await run(name, SMALLER_BYTES)
  const before = 'failed' in smaller ? [] : smaller.costs
  const grown = tried.costs.map((cost, i): Pick<Cost, 'method' | 'cpuMs' | 'heldMs'> => {
    const at = (ms: 'cpuMs' | 'heldMs'): number =>
      projected({ bytes: SMALLER_BYTES, ms: before[i]?.[ms] ?? 0 }, { bytes: INITIAL_BYTES, ms: cost[ms] }, LARGEST)
    return { method: cost.method, cpuMs: at('cpuMs'), heldMs: at('heldMs') }
  })
  if (grown.every((cost) => isWithin(cost, budget, 1))) return finding

  const whole: Cost[] = []
  for (const bytes of [MAX_STORED_BYTES, LARGEST]) {
    const outcome = await lowestCosts(name, bytes, run, (costs) => costs.every((cost) => isWithin(cost, budget, 1)))
    if ('failed' in outcome) return { name, bytes, complaint: outcome.failed }
    whole.push(...outcome.costs)
  }
  return judge(name, LARGEST, whole, budget)
}

const TIMES = LARGEST / INITIAL_BYTES

/**
 * Runs a case up to three times, until `enough` accepts the costs, and returns each request's lowest cost. A single run
 * can be slowed by JIT compilation or garbage collection.
 */
async function lowestCosts(
  name: string,
  bytes: number,
  run: Run,
  enough: (costs: readonly Cost[]) => boolean,
): Promise<Outcome> {
  let least = await run(name, bytes)
  for (let tries = 1; tries < 3 && !('failed' in least) && !enough(least.costs); tries++) {
    const again = await run(name, bytes)
    if ('failed' in again) return again
    least = {
      costs: least.costs.map((cost, i) => {
        const { cpuMs, heldMs } = again.costs[i] ?? cost
        return { ...cost, cpuMs: Math.min(cost.cpuMs, cpuMs), heldMs: Math.min(cost.heldMs, heldMs) }
      }),
    }
  }
  return least
}

/** Whether a request would still be within the budget if its cost were multiplied by `times`. */
function isWithin(
  { method, cpuMs, heldMs }: Pick<Cost, 'method' | 'cpuMs' | 'heldMs'>,
  budget: Budget,
  times: number,
): boolean {
  return cpuMs * times <= budget.cpuMs && (isWrite(method) || heldMs * times <= budget.heldMs)
}

function isWrite(method: string): boolean {
  return method !== 'GET'
}

function judge(name: string, bytes: number, costs: readonly Cost[], budget: Budget): Finding {
  const wrong = costs.find((cost) => cost.isFault || !isWithin(cost, budget, 1))
  const most = (all: readonly Cost[], ms: 'cpuMs' | 'heldMs'): Cost | undefined =>
    all.toSorted((a, b) => b[ms] - a[ms])[0]
  return {
    name,
    bytes,
    dearest: most(costs, 'cpuMs'),
    longest: most(
      costs.filter(({ method }) => !isWrite(method)),
      'heldMs',
    ),
    complaint: wrong && textOf(wrong),
  }
}

/** Formats a cost, for example as `POST /api/v1/… 422: 310 ms, held 300 ms, 120 bytes answered`. */
export function textOf({ method, target, status, cpuMs, heldMs, answered }: Cost): string {
  return `${method} ${target} ${status}: ${cpuMs.toFixed()} ms, held ${heldMs.toFixed()} ms, ${answered} bytes answered`
}
