import { projected } from './growth.ts'
import type { Cost } from './run-case.ts'
import type { Outcome } from './supervised.ts'

/** Bytes that still fit into the largest request that is taken, which has 3 MiB. */
export const LARGEST = 3_000_000
/** Bytes of the largest object that is stored: what is larger is refused late, and is never shown or changed. */
const STORED = 1_450_000
/** Every case is tried at this size. */
const TRIED = 200_000
/** What is dear there shows by this size how it grows. */
const SMALLER = 50_000

/** What a request may cost, whatever it is. */
export interface Budget {
  /** Milliseconds of the processor. */
  readonly cpuMs: number
  /** Milliseconds for which a read may block other requests. A write may block them for all of `cpuMs`. */
  readonly heldMs: number
}

/** What is known of a case. */
export interface Finding {
  readonly name: string
  /** The size at which this was found. */
  readonly bytes: number
  /** The request that cost most, and the one that held others up longest. */
  readonly dearest?: Cost | undefined
  readonly longest?: Cost | undefined
  /** What is wrong, if anything is. */
  readonly complaint?: string | undefined
}

/** Runs one case at one size. */
export type Run = (name: string, bytes: number) => Promise<Outcome>

/**
 * Says whether a case keeps to the budget at any size. What costs so little at the first size that it may grow with the
 * square of it is done with. Of the others, those that grow too fast are run at the largest sizes.
 */
export async function examine(name: string, budget: Budget, run: Run): Promise<Finding> {
  const tried = await leastOf(name, TRIED, run, (costs) => costs.every((cost) => isWithin(cost, budget, TIMES ** 2)))
  if ('failed' in tried) return { name, bytes: TRIED, complaint: tried.failed }
  const finding = judge(name, TRIED, tried.costs, budget)
  if (finding.complaint !== undefined || tried.costs.every((cost) => isWithin(cost, budget, TIMES ** 2))) return finding

  const smaller = await run(name, SMALLER)
  const before = 'failed' in smaller ? [] : smaller.costs
  const grown = tried.costs.map((cost, i): Pick<Cost, 'method' | 'cpuMs' | 'heldMs'> => {
    const at = (ms: 'cpuMs' | 'heldMs'): number =>
      projected({ bytes: SMALLER, ms: before[i]?.[ms] ?? 0 }, { bytes: TRIED, ms: cost[ms] }, LARGEST)
    return { method: cost.method, cpuMs: at('cpuMs'), heldMs: at('heldMs') }
  })
  if (grown.every((cost) => isWithin(cost, budget, 1))) return finding

  const whole: Cost[] = []
  for (const bytes of [STORED, LARGEST]) {
    const outcome = await leastOf(name, bytes, run, (costs) => costs.every((cost) => isWithin(cost, budget, 1)))
    if ('failed' in outcome) return { name, bytes, complaint: outcome.failed }
    whole.push(...outcome.costs)
  }
  return judge(name, LARGEST, whole, budget)
}

const TIMES = LARGEST / TRIED

/**
 * The least that a case's requests cost in a few tries, until that is `enough`: the first of its kind is compiled
 * meanwhile, and now and then one meets a collection of garbage.
 */
async function leastOf(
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

/** Whether a request that becomes so many times as dear still keeps to the budget. */
function isWithin(
  { method, cpuMs, heldMs }: Pick<Cost, 'method' | 'cpuMs' | 'heldMs'>,
  budget: Budget,
  times: number,
): boolean {
  return cpuMs * times <= budget.cpuMs && (isHelped(method) || heldMs * times <= budget.heldMs)
}

function isHelped(method: string): boolean {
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
      costs.filter(({ method }) => !isHelped(method)),
      'heldMs',
    ),
    complaint: wrong && textOf(wrong),
  }
}

/** `POST /api/v1/… 422: 310 ms, held 300 ms, 120 bytes answered` */
export function textOf({ method, target, status, cpuMs, heldMs, answered }: Cost): string {
  return `${method} ${target} ${status}: ${cpuMs.toFixed()} ms, held ${heldMs.toFixed()} ms, ${answered} bytes answered`
}
