import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'
import type { Faults } from './faults.ts'
import { moments, type Fate, type Stage } from './fault-points.ts'
import { parseSchedule } from './schedule.ts'

/** Another server before the same storage, which can fall behind. */
export interface Replica {
  readonly control: { freeze(): void; thaw(): void }
  ready(): Promise<void>
  handleUnseen(request: KubeRequest): Promise<KubeResponse>
}

/** What a schedule is played on. */
export interface ScheduleTarget {
  readonly faults: Faults
  readonly stage: Stage
  readonly replica: () => Replica
  /** Rejects when the signal aborts. */
  readonly wait: (ms: number, signal: AbortSignal) => Promise<void>
  /** Throws for what is no resource. */
  readonly checkResource: (resource: string) => void
}

/** What only who runs the program can do, by the name that the schedule has for it: `crash`, or that of another actor. */
export type ScheduleActors = Readonly<Record<string, () => unknown>>

/**
 * Lets happen to a server what a schedule says, before the requests that come from now on.
 *
 * @throws TypeError when nothing of that name can happen here; nothing of the schedule then does
 */
export function orderSchedule(text: string, target: ScheduleTarget, actors: ScheduleActors = {}): void {
  const { faults, stage } = target
  const others = new Map(Object.entries(actors))
  const events = parseSchedule(text).map(({ request, name }) => {
    const [kind = '', ...ways] = name.split(' ')
    const way = ways.join(' ')
    if (!Object.hasOwn(moments, kind)) throw new TypeError(`schedule: nothing is called '${name}'`)
    const actor = kind === 'crash' ? 'crash' : way
    if (kind === 'late' || ((kind === 'crash' || kind === 'other') && !others.has(actor))) {
      throw new TypeError(`schedule: ${who[kind]!}; freshread explore and explore() play it`)
    }
    if (kind === 'stale' && way !== '') target.checkResource(way)
    return { request, kind, way, moment: moments[kind]! }
  })
  const parted = Number(events.find(({ kind }) => kind === 'replica')?.way ?? 0)
  const replica = parted > 0 ? target.replica() : undefined
  replica?.control.thaw()

  let number = 0
  faults.meetNext(Math.max(0, ...events.map(({ request }) => request)), async (request, info) => {
    number++
    if (number === parted) {
      await replica!.ready()
      replica!.control.freeze()
    }
    let fate: Fate | undefined
    for (const { moment, way } of events.filter((event) => event.request === number)) {
      const at = { request, info, world: stage, before: number - 1, others }
      await moment.happen?.(at, way)
      fate = moment.fate?.(at, way) ?? fate
    }
    if (fate === undefined) return undefined
    if ('by' in fate) return replica!.handleUnseen(request)
    if (!('killed' in fate)) return answerOf(fate, request, target)
    await others.get('crash')!()
    return BROKEN
  })
}

/** Whose doing is what no server can do. */
const who: Readonly<Record<string, string>> = {
  crash: "'crash' needs who starts the program anew",
  other: "'other' needs who acts",
  late: "'late' is about the program's timers",
}

async function answerOf(
  fate: Fate,
  request: KubeRequest,
  { stage, wait }: ScheduleTarget,
): Promise<KubeResponse | undefined> {
  if ('answer' in fate) return fate.answer
  if ('request' in fate) return stage.handle(fate.request)
  if ('laterMs' in fate) {
    const answer = await stage.handle(request)
    await wait(fate.laterMs, request.signal)
    return answer
  }
  if (!('broken' in fate)) return undefined
  if (fate.broken === 'after') await stage.handle(request)
  return BROKEN
}

/** An answer that breaks off before its first byte. */
const BROKEN: KubeResponse = {
  status: 200,
  headers: { 'content-type': 'application/json' },
  body: {
    start: (sink) => sink.fail(new Error('the schedule breaks this connection')),
    drain() {},
    cancel() {},
  },
}
