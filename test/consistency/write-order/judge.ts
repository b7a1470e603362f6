// The rules for the order of an object's writes.
import type { Call, History } from './play.ts'
import { DEPLOYMENTS, LEASE, LONG_OUTAGE_MS, type Program } from './program.ts'

export function orderViolationsOf(history: History): string[] {
  return history.calls.flatMap((call) =>
    Object.entries(judge(call, history)).flatMap(([rule, isBroken]) =>
      isBroken ? `${rule}: ${JSON.stringify(call)}` : [],
    ),
  )
}

function judge(call: Call, { program, calls, sentMs, applied }: History): Record<string, boolean> {
  const { id, name, startedMs, endedMs, abortAfterMs = Infinity, status, failure } = call
  const earlier = calls.filter((other) => other.name === name && other.id < id)
  const turnMs = Math.max(startedMs, ...earlier.map((other) => other.endedMs))
  const firstSentMs = sentMs.get(id) ?? Infinity
  const abortMs = startedMs + abortAfterMs
  const position = applied.indexOf(id)
  // The programs also create objects that exist, and change deleted ones.
  const isChecked = call.verb === 'apply of a status'
  const isServed = hasSucceeded(call) || status === 404 || status === 409 || (isChecked && status === 422)
  const mayFail = endedMs === abortMs || program.faults.some(({ durationMs }) => durationMs === LONG_OUTAGE_MS)
  return {
    'a write was applied before an earlier one':
      hasSucceeded(call) && earlier.some((other) => hasSucceeded(other) && applied.indexOf(other.id) > position),
    'a write was sent before an earlier one had ended': firstSentMs < turnMs,
    'a write was applied twice': applied.lastIndexOf(id) !== position,
    'a write was delayed after its turn':
      Math.min(firstSentMs, endedMs) > turnMs && !isChecked && !mayWait(program, name, turnMs),
    'a call did not end': endedMs === Infinity || endedMs > abortMs,
    'a call failed': !isServed && !mayFail,
    'a write that was never sent is in doubt': !sentMs.has(id) && failure?.isInDoubt === true,
    'a write was applied although its error denies that': position >= 0 && failure?.isInDoubt === false,
  }
}

function hasSucceeded({ status }: Call): boolean {
  return status !== undefined && status < 300
}

/** Whether a hold or the write limit may delay a write. A 429 lowers that limit. */
function mayWait({ faults, maxConcurrentWrites }: Program, name: string, ms: number): boolean {
  const begun = faults.filter(({ fromMs }) => fromMs <= ms)
  if (maxConcurrentWrites === undefined || name === LEASE) return begun.some(({ kind }) => kind === 'outage')
  return maxConcurrentWrites < DEPLOYMENTS.length || begun.length > 0
}
