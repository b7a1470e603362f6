// Programs with outages of up to five minutes, and the rules that only they can break.
import * as fc from 'fast-check'
import { TrafficControl } from '../../../packages/client/src/session/retry/traffic-control.ts'
import { sample } from '../../support/sample.ts'
import type { Call, History } from './play.ts'
import { CALL, type Fault, KINDS, type Program } from './program.ts'

const MINUTE_MS = 60_000
/** A probe and `/readyz` under the highest latency. */
const QUICK_MS = 3500

const OUTAGE = fc.record({
  cause: fc.constantFrom({ kind: 'refused' }, { kind: 'gateway', status: 502 }, { kind: 'gateway', status: 503 }),
  gapMs: fc.constantFrom(500, 5000, 20_000, 70_000),
  lengthMs: fc.constantFrom(20_000, 45_000, 59_000, 59_000, 70_000, 150_000, 300_000),
})

/** Three outages in a row, and another fault that overlaps some of them. */
export function longProgramOf(seed: number): Program {
  const other = fc
    .constantFrom('stall', 'throttling', 'lost', 'slow')
    .chain((kind) => KINDS[kind].map((fields) => ({ ...fields, kind })))
  const parts = fc.record({
    outages: fc.array(OUTAGE, { minLength: 3, maxLength: 3 }),
    other,
    otherFromMs: fc.integer({ min: 0, max: 150_000 }),
    calls: fc.array(fc.tuple(CALL, fc.integer({ min: 0, max: 1100 })), { minLength: 60, maxLength: 60 }),
  })
  const drawn = sample(parts, { seed, numRuns: 1, unbiased: true })[0]!
  let endMs = 0
  const outages = drawn.outages.map(({ cause, gapMs, lengthMs }) => {
    const fromMs = endMs + gapMs
    endMs = fromMs + lengthMs
    return { ...cause, fromMs, untilMs: endMs, share: 1 }
  })
  return {
    seed,
    faults: [...outages, { ...drawn.other, fromMs: drawn.otherFromMs, untilMs: drawn.otherFromMs + 90_000 }] as Fault[],
    calls: drawn.calls.map(([call, perMille]) => ({ ...call, atMs: Math.round((endMs * perMille) / 1000) })),
  }
}

/** Runs `play` while every call waits for an outage of any age. */
export async function alwaysWaiting(play: () => Promise<History>): Promise<History> {
  const { prototype } = TrafficControl
  const original = Object.getOwnPropertyDescriptor(prototype, 'isDownForLong')!
  Object.defineProperty(prototype, 'isDownForLong', { get: () => false })
  try {
    return await play()
  } finally {
    Object.defineProperty(prototype, 'isDownForLong', original)
  }
}

/** @param reference the same program through a client whose calls always wait */
export function outageViolationsOf(history: History, reference: History): string[] {
  return history.calls.flatMap((call) =>
    [newFailure(call, history, reference), repeatedWait(call, history), failureAfterRecovery(call, history)]
      .filter((problem) => problem !== undefined)
      .map((problem) => `call ${call.index} (${call.verb} ${call.name} at ${call.atMs} ms) ${problem}`),
  )
}

function outagesOf({ program }: History): Fault[] {
  return program.faults.filter(({ kind }) => kind === 'refused' || kind === 'gateway')
}

function newFailure({ index, failure, endedMs }: Call, history: History, reference: History): string | undefined {
  const soFar = outagesOf(history).filter(({ fromMs }) => fromMs <= endedMs)
  const areShort = soFar.every(({ fromMs, untilMs }) => Math.min(untilMs, endedMs) - fromMs < MINUTE_MS)
  const areApart = soFar
    .slice(1)
    .every(({ fromMs }, earlier) =>
      history.attempts.some(
        ({ sentMs, status = 500 }) => status < 500 && sentMs >= soFar[earlier]!.untilMs && sentMs < fromMs,
      ),
    )
  const isNew = failure && areShort && areApart && !reference.calls[index]!.failure
  return isNew ? `failed, although every outage was short: ${failure.message}` : undefined
}

/** Once one call has waited for a whole minute of an outage, no later call may wait for it. */
function repeatedWait(call: Call, history: History): string | undefined {
  const outage = outagesOf(history).find(({ fromMs, untilMs }) => fromMs <= call.atMs && call.atMs + QUICK_MS < untilMs)
  if (!outage) return undefined
  const earlier = history.calls.filter(({ atMs, index }) => atMs <= call.atMs && index !== call.index)
  const hasWaited = earlier.some(
    ({ atMs, endedMs }) => atMs >= outage.fromMs && endedMs - atMs >= MINUTE_MS && endedMs + QUICK_MS <= call.atMs,
  )
  const followsWrite =
    call.verb === 'update' &&
    earlier.some(({ verb, name, endedMs }) => verb === 'update' && name === call.name && endedMs > call.atMs)
  const tookMs = call.endedMs - call.atMs
  return hasWaited && !followsWrite && tookMs > QUICK_MS ? `waited again, for ${tookMs} ms` : undefined
}

function failureAfterRecovery({ atMs, endedMs, failure }: Call, { program }: History): string | undefined {
  const hasMetFault = program.faults.some(({ fromMs, untilMs }) => fromMs <= endedMs && atMs < untilMs)
  return failure && !hasMetFault ? `failed on a healthy server: ${failure.message}` : undefined
}
