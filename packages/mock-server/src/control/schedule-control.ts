import type { KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import type { Faults, Remainder } from './faults.ts'
import { faultPoints, type Outcome, type Stage } from './fault-points.ts'
import { LOST_RESPONSE } from './lost-response.ts'
import { warnIfOptional } from './optional-reads.ts'
import { parseSchedule, splitEvent } from './schedule.ts'

/** A second server on the same storage, whose caches can fall behind. */
export interface Replica {
  readonly control: { thaw(): void }
  freezeAsReplica(): Promise<void>
  handleUnseen(request: KubeRequest): Promise<KubeResponse>
}

/** The parts of a server that replaying a schedule needs. */
export interface ScheduleTarget {
  readonly faults: Faults
  readonly stage: Stage
  readonly replica: () => Replica
  /** Rejects when the signal aborts. */
  readonly wait: (ms: number, signal: AbortSignal) => Promise<void>
  /** Throws if the resource does not exist. */
  readonly checkResource: (resource: string) => void
}

/**
 * Callbacks for the schedule events that a server cannot perform itself. The `crash` callback restarts the program.
 * Each other callback plays another client, and its key is the name that follows `other` in the schedule.
 */
export type ScheduleActors = Readonly<Record<string, () => unknown>>

/**
 * Applies a schedule to a server's next requests.
 *
 * @throws TypeError if the server cannot perform an event; no event is applied then
 */
export function applySchedule(text: string, target: ScheduleTarget, actors: ScheduleActors = {}): void {
  const { faults, stage } = target
  const others = new Map(Object.entries(actors))
  const events = parseSchedule(text).map(({ request, name }) => {
    const { kind, variant } = splitEvent({ request, name })
    if (!Object.hasOwn(faultPoints, kind)) throw new TypeError(`schedule: unknown event '${name}'`)
    const actor = kind === 'crash' ? 'crash' : variant
    const hasCallback = (kind === 'crash' || kind === 'other') && others.has(actor)
    if (kind in requirements && !hasCallback) {
      throw new TypeError(`schedule: ${requirements[kind]!}; replay this schedule with explore()`)
    }
    if (kind === 'stale' && variant !== '') target.checkResource(variant)
    return { request, name, kind, variant, point: faultPoints[kind]! }
  })
  const replicaFrozenAt = Number(events.find(({ kind }) => kind === 'replica')?.variant ?? 0)
  const replica = replicaFrozenAt > 0 ? target.replica() : undefined
  replica?.control.thaw()

  let number = 0
  faults.interceptNext(Math.max(0, ...events.map(({ request }) => request)), async (request, info, remainder) => {
    number++
    if (number === replicaFrozenAt) await replica!.freezeAsReplica()
    let outcome: Outcome | undefined
    for (const { name, point, variant } of events.filter((event) => event.request === number)) {
      warnIfOptional({ request: number, name }, request)
      const at = { request, info, world: stage, before: number - 1, others }
      await point.apply?.(at, variant)
      outcome = point.outcome?.(at, variant) ?? outcome
    }
    if (outcome === undefined) return undefined
    if ('by' in outcome) return remainder.authorize().then(() => replica!.handleUnseen(request))
    if (!('killed' in outcome)) return responseOf(outcome, request, remainder, target)
    await others.get('crash')!()
    return LOST_RESPONSE
  })
}

/** The error message for each event that a server cannot perform by itself. */
const requirements: Readonly<Record<string, string>> = {
  crash: "'crash' needs a crash callback that restarts the program",
  other: "'other' needs a callback with the actor's name",
  late: "'late' needs control of the program's timers",
  tick: "'tick' needs control of the program's clock",
  idle: "'idle' needs to know when the program is idle",
}

async function responseOf(
  outcome: Outcome,
  request: KubeRequest,
  { serve, authorize }: Remainder,
  { stage, wait }: ScheduleTarget,
): Promise<KubeResponse | undefined> {
  if ('response' in outcome) return outcome.response
  if ('amend' in outcome) {
    await authorize()
    return outcome.amend(await stage.handle(outcome.request))
  }
  if ('laterMs' in outcome) {
    const response = await serve()
    await wait(outcome.laterMs, request.signal)
    return response
  }
  if (!('broken' in outcome)) return undefined
  return outcome.broken === 'after' ? { ...(await serve()), isLost: true } : LOST_RESPONSE
}
