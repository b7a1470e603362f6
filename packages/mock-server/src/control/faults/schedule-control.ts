import type { KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import type { Faults, Interceptor } from './faults.ts'
import { checkVariant, faultPoints, isOptIn, replicaFormError, type Outcome, type Stage } from './fault-points.ts'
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
    checkVariant('schedule', kind, variant)
    const actor = kind === 'crash' ? 'crash' : variant
    const hasCallback = (kind === 'crash' || kind === 'other') && others.has(actor)
    if (kind in requirements && !hasCallback) {
      throw new TypeError(`schedule: ${requirements[kind]!}; replay this schedule with explore()`)
    }
    if (kind === 'stale' && variant !== '') target.checkResource(variant)
    return { request, kind, variant, point: faultPoints[kind]! }
  })
  const replicaFrozenAt = Number(events.find(({ kind }) => kind === 'replica')?.variant ?? 0)
  const replica = replicaFrozenAt > 0 ? target.replica() : undefined
  replica?.control.thaw()

  let number = 0
  const intercept: Interceptor = async (request, info, authorize) => {
    number++
    if (number === replicaFrozenAt) await replica!.freezeAsReplica()
    let outcome: Outcome | undefined
    for (const { kind, point, variant } of events.filter((event) => event.request === number)) {
      const at = { request, info, world: stage, before: number - 1, others }
      if (kind === 'arrive') await faults.applyDelayedWrites()
      await point.apply?.(at, variant)
      outcome = point.outcome?.(at, variant) ?? outcome
    }
    if (outcome?.killed) await others.get('crash')!()
    if (outcome?.by === undefined && outcome?.rewrite === undefined) return outcome
    // Another handler serves the request, without checking its permissions.
    await authorize()
    const { rewrite } = outcome
    if (rewrite !== undefined) return { effect: 'none', reply: rewrite.amend(await stage.handle(rewrite.request)) }
    if (replica === undefined) throw replicaFormError('schedule', number)
    return { effect: 'none', reply: await replica.handleUnseen(request) }
  }
  const isExplicit = events.some(({ point }) => isOptIn(point.fault))
  faults.interceptNext(Math.max(0, ...events.map(({ request }) => request)), intercept, isExplicit)
}

/** The error message for each event that a server cannot perform by itself. */
const requirements: Readonly<Record<string, string>> = {
  crash: "'crash' needs a crash callback that restarts the program",
  other: "'other' needs a callback with the actor's name",
  late: "'late' needs control of the program's timers",
  tick: "'tick' needs control of the program's clock",
  idle: "'idle' needs to know when the program is idle",
}
