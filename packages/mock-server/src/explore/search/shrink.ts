import { actorOf, splitEvent, type Schedule } from '../../control/faults/schedule.ts'
import { NondeterminismError, type RunResult } from '../scenario.ts'
import { Search, unqueued, type Candidate } from './search.ts'

/** The maximum number of runs in the search for a shorter schedule. */
const MAX_RUNS = 150

export interface FailingRun {
  readonly schedule: Schedule
  readonly result: RunResult
}

type Runner = (candidate: Candidate, search?: Search) => Promise<RunResult>

/** Shortens a failing schedule by removing the faults and other actions that are not needed to cause a failure. */
export async function shrink(candidate: Candidate, result: RunResult, run: Runner): Promise<FailingRun> {
  const trimmed = await dropEvents({ schedule: candidate.schedule, result }, run)
  if (trimmed.schedule.length < 2) return trimmed
  const needed = signaturesOf(candidate).filter((_, index) => trimmed.schedule.includes(candidate.schedule[index]!))
  try {
    return (await searchSubsets(needed, run)) ?? trimmed
  } catch (error) {
    // If the code turns out to be nondeterministic, report the failure that was already found, which is more useful.
    if (error instanceof NondeterminismError) return trimmed
    throw error
  }
}

async function dropEvents(failing: FailingRun, run: Runner): Promise<FailingRun> {
  for (const event of failing.schedule) {
    const schedule = failing.schedule.filter((other) => other !== event)
    const result = await run(unqueued(schedule))
    if (result.failure !== undefined) return dropEvents({ schedule, result }, run)
  }
  return failing
}

/**
 * Searches for a smaller subset of the schedule's entries that still fails. Removing an entry can change the numbers of
 * later requests. Each remaining entry is therefore tried at every request that matches its signature (see {@link
 * signaturesOf}).
 */
async function searchSubsets(signatures: readonly string[], run: Runner): Promise<FailingRun | undefined> {
  const queue: Candidate[] = []
  const search = new Search((candidate) => {
    const isRepeat = candidate.sites.at(-1)?.isRenewal
    if (!isRepeat && isProperSubset(signaturesOf(candidate), signatures)) queue.push(candidate)
  })
  for (let runs = 0; runs < MAX_RUNS && queue.length > 0; runs++) {
    const candidate = queue.shift()!
    const result = await run(candidate, search)
    if (result.failure !== undefined) return { schedule: candidate.schedule, result }
  }
  return undefined
}

/**
 * Returns a signature for each schedule entry: a string that identifies it without its request number. For another
 * client's action, this is the action's name. For a fault, it is the fault's kind plus the request, such as `lost, GET
 * pods/a`.
 */
function signaturesOf({ schedule, sites }: Candidate): string[] {
  return schedule.map((event, index) => actorOf(event) ?? `${splitEvent(event).kind}, ${sites[index]!.key}`)
}

function isProperSubset(part: readonly string[], whole: readonly string[]): boolean {
  const count = (list: readonly string[], value: string): number => list.filter((other) => other === value).length
  return part.length < whole.length && part.every((value) => count(part, value) <= count(whole, value))
}
