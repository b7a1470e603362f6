import type { KubeRequest } from '../../apiserver/wire/message.ts'
import type { Schedule } from '../../control/faults/schedule.ts'
import { HEARTBEAT_MS, STEADY_AFTER } from './heartbeats.ts'
import { HotLoopError, SHOWN_ROUNDS } from './hot-loop.ts'
import { isLeasePath } from '../report/request-labels.ts'
import type { RunResult, Scenario } from '../scenario.ts'
import type { FailingRun } from './shrink.ts'
import type { Line } from '../report/trace.ts'

/**
 * Replays a schedule to diagnose a suspected hot loop. A probe alters the clock or turns writes into dry runs, which
 * could make the user's checks fail. It therefore skips those checks.
 */
export type Probe = (schedule: Schedule, isMuted?: Scenario['isMuted']) => Promise<RunResult>

/** Updates count as self-triggered if their rate drops by this factor when their watch events are suppressed. */
const SLOWDOWN = 10

/**
 * Whether the writes that exceeded the hot loop limit were only a burst: a series that needs no watch events to
 * continue, such as a `for` loop.
 *
 * This function repeats the run with `dryRun` writes, which cause no watch events. A hot loop then stops, whereas a
 * burst exceeds the limit again.
 */
export async function isBurst(schedule: Schedule, { failure }: RunResult, probe: Probe): Promise<boolean> {
  if (!(failure?.error instanceof HotLoopError)) return false
  const { since } = failure.error
  const muted = await probe(schedule, ({ method }, number) => number > since && method !== 'GET')
  return muted.failure?.error instanceof HotLoopError
}

/**
 * Looks for a hot loop that keeps rewriting a timestamp. Requests normally take no virtual time, so the timestamp stays
 * the same and the loop is hidden. This function reruns the schedule with a clock that advances on writes.
 */
export async function findTimestampLoop(
  schedule: Schedule,
  stepMs: number,
  probe: Probe,
): Promise<FailingRun | undefined> {
  const ticking = [...schedule, { request: schedule.at(-1)?.request ?? 1, name: `tick ${stepMs} ms` }]
  const result = await probe(ticking)
  const isLoop = result.failure?.error instanceof HotLoopError && !(await isBurst(ticking, result, probe))
  return isLoop ? { schedule: ticking, result } : undefined
}

/**
 * Looks for a loop that is slowed by timers, such as a debounced loop. A fast heartbeat looks the same, so this replays
 * the updates as dry runs, which cause no watch events. A heartbeat then continues, whereas a loop stops.
 */
export async function findPacedLoop(
  schedule: Schedule,
  result: RunResult,
  probe: Probe,
): Promise<FailingRun | undefined> {
  if (!result.isCutOffWhileWatching) return undefined
  const updates = steadyUpdates(result)
  const last = updates.at(-1)
  const rounds = updates.filter(({ text }) => text === last!.text)
  if (last === undefined || rounds.length < SLOWDOWN) return undefined
  const durationMs = last.time - rounds[0]!.time
  if (durationMs === 0 || durationMs >= (rounds.length - 1) * HEARTBEAT_MS) return undefined

  const muted = await probe(schedule, (request, number) => number > STEADY_AFTER && isUpdate(request))
  const remaining = steadyUpdates(muted).filter(({ time }) => time <= last.time)
  if (muted.failure !== undefined || remaining.length * SLOWDOWN > updates.length) return undefined

  const { lines } = result.trace
  const all = lines.filter(({ text }) => text === last.text)
  result.trace.truncate(lines.indexOf(all[SHOWN_ROUNDS - 1]!) + 1)
  return {
    schedule,
    result: { ...result, failure: { check: 'run', error: new HotLoopError(last.text, all.length, STEADY_AFTER) } },
  }
}

function steadyUpdates({ trace, requests }: RunResult): Line[] {
  return trace.lines.filter(
    ({ request = 0, response }) => request > STEADY_AFTER && response !== undefined && isUpdate(requests[request - 1]!),
  )
}

function isUpdate({ method, path }: KubeRequest): boolean {
  return (method === 'PUT' || method === 'PATCH') && !isLeasePath(path)
}
