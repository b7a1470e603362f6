import { isError } from '@freshread/core/apiserver'
import { faults, moments, type Fault } from '../control/fault-points.ts'
import { parseSchedule, printSchedule, withFormatVersion, type Schedule } from '../control/schedule.ts'
import type { KubeServer } from '../server/kube-server.ts'
import { drawStory } from './drawing.ts'
import { Unlike, type OtherActor, type Piece, type Played, type RunContext } from './piece.ts'
import { Play } from './play.ts'
import { randomFrom } from './random.ts'
import { RememberedWorld } from './remembered-world.ts'
import { Search } from './search.ts'
import { tellVerdict, type Check } from './story.ts'
import { VirtualTime } from './virtual-time.ts'
import { World, type WorldOptions } from './world.ts'

export type { Check, Fault, OtherActor, RunContext, WorldOptions }

/** Which schedules {@link explore} tries. */
export interface ScheduleOptions {
  /** Something can happen before each of the first so many requests of a run. Default 6. */
  readonly upTo?: number
  /** What can happen. Default: everything. */
  readonly faults?: readonly Fault[]
  /** How many schedules are played at most; if there are more, half of them are drawn at random. Default 500. */
  readonly limit?: number
  /** Where all chance comes from: that of the search, of the server and of the code. Default 1. */
  readonly seed?: number
  /** Plays this one schedule only, as a failure has named it. */
  readonly only?: string
}

/** A schedule under which a check did not hold. */
export interface Failure {
  /** Which of the options has thrown. */
  readonly check: Check
  /** The shortest that was found, for {@link ScheduleOptions.only}. */
  readonly schedule: string
  /** What happened, a line each. */
  readonly story: string
  /** The same as a drawing: an SVG document. */
  readonly drawing: string
  readonly error: unknown
}

/** What {@link explore} is given. */
export interface ExploreOptions {
  /** Fills the cluster that every run begins with. */
  readonly setup?: (kube: KubeServer) => unknown
  /**
   * The code under test: a reconciliation that returns, and is called again for as long as it writes something; or a
   * program that goes on until its signal aborts. What is to die with the program must be made in here.
   */
  readonly run: (context: RunContext) => unknown
  /** Throws when something holds that must never hold. Called after each write. */
  readonly always?: (kube: KubeServer) => unknown
  /** Throws when something is not as it must be in the end, when nothing more happens and the code has nothing to do. */
  readonly eventually?: (kube: KubeServer) => unknown
  /** What others do to the cluster at any moment, each once, by name. */
  readonly others?: Readonly<Record<string, OtherActor>>
  readonly schedules?: ScheduleOptions
  /**
   * A program that does not return is taken to have nothing to do when it has written and learned nothing for so many
   * milliseconds of the run's own time. Default 60 000.
   */
  readonly patience?: number
  /**
   * Milliseconds of real time that code outside this process, which `run` has started, may take between two requests.
   * After them it is taken to wait, and its cluster's time passes. Default 0: all code is in this process.
   */
  readonly outsideMs?: number
  /** Options of the server. */
  readonly server?: WorldOptions
  /** Is told of a failure before it is thrown: to write the drawing to a file, for example. */
  readonly onFailure?: (failure: Failure) => unknown
}

/** What {@link explore} did when no check failed. */
export interface Exploration {
  /** Schedules that were played to the end. */
  readonly schedules: number
  /** Schedules that neither the code nor the cluster could have told from one of these, and so need not be played. */
  readonly equivalent: number
  /** Whether that was every schedule there is up to the bound. */
  readonly complete: boolean
  /** Requests of the longest run. */
  readonly requests: number
  /** Faults that no request could meet. */
  readonly unmet: readonly Fault[]
}

/**
 * Runs code under every schedule it can meet: caches that lag, replicas that lag more, crashes, conflicts, answers
 * that get lost. The shortest schedules come first; each takes about a millisecond, since time is virtual and the
 * storage is only taken back. While it runs, timers, `Date` and random numbers are its own in the whole process, so
 * the code must do nothing outside but by its `fetch`.
 *
 * @throws what a check threw, with the shortest schedule and its story in the message; TypeError when an option is wrong
 */
export async function explore(options: ExploreOptions): Promise<Exploration> {
  const { upTo, limit, seed, only, possible } = checkOptions(options)
  const piece: Piece = {
    run: options.run,
    always: options.always,
    eventually: options.eventually,
    others: options.others ?? {},
    upTo,
    patience: options.patience ?? 60_000,
    possible,
  }
  const time = new VirtualTime(seed, options.outsideMs ?? 0)
  const world = new World(options.server ?? {}, time.clock)
  try {
    await time.until(world.kube.ready())
    await time.until(Promise.resolve(options.setup?.(world.kube)))
    await time.until(world.begin())
    const remembered = new RememberedWorld(world, time)
    // Finds out which caches the code uses. In this process it loads what it loads, too, so that only the next run is as others.
    for (let i = 0; i < (options.outsideMs === undefined ? 2 : 1); i++) {
      const plain = await new Play(piece, remembered, time, { schedule: [], seen: 0 }).run()
      if (plain.failure !== undefined) throw await told(options, [], plain)
      if (plain.requests.length === 0)
        throw new TypeError('explore: the code made no request; it must use the fetch it is given')
    }
    time.patient = false
    const replay = (schedule: Schedule): Promise<Played> =>
      new Play(piece, remembered, time, { schedule, seen: 0 }).run()
    if (only !== undefined) {
      const played = await replay(only)
      if (played.failure !== undefined) throw await told(options, only, played)
      return { schedules: 1, equivalent: 0, complete: false, requests: played.requests.length, unmet: [] }
    }
    const search = new Search(randomFrom(seed))
    const met = new Set<Fault | undefined>()
    let schedules = 0
    let requests = 0
    for (let played = 0; played < limit; played++) {
      const candidate = search.take(played >= limit / 2 && search.left > limit - played)
      if (candidate === undefined) break
      const last = candidate.schedule.at(-1)
      if (last !== undefined) met.add(moments[last.name.split(' ')[0]!]!.fault)
      const end = await new Play(piece, remembered, time, candidate, search).run().catch(async (error: unknown) => {
        throw error instanceof Unlike ? await findUnlike(error, replay) : error
      })
      if (!end.known) schedules++
      requests = Math.max(requests, end.requests.length)
      if (end.failure !== undefined) {
        const { schedule, shortest } = await shorten(candidate.schedule, end, replay)
        throw await told(options, schedule, shortest)
      }
    }
    const asked = options.schedules?.faults
    const unmet = (asked ?? faults).filter((fault) => !met.has(fault))
    // A test that explores nothing is not to pass in silence.
    if (unmet.length > 0 && (asked !== undefined || met.size === 0)) {
      console.warn(`explore: no request of the code could meet ${unmet.join(', ')}`)
    }
    return { schedules, equivalent: search.decided(upTo) - schedules, complete: search.left === 0, requests, unmet }
  } finally {
    await world.close()
    time.end()
  }
}

/** Names the first request that two runs make in different ways though nothing happens in them. */
async function findUnlike(error: Unlike, replay: (schedule: Schedule) => Promise<Played>): Promise<Unlike> {
  const [once, again] = [await replay([]), await replay([])].map(({ requests }) =>
    requests.map(({ method, path, query, body }) => `${method} ${path}?${query} ${new TextDecoder().decode(body)}`),
  )
  const index = once!.findIndex((request, index) => request !== again![index])
  if (index < 0) return error
  return new Unlike(`Request ${index + 1} was\n\n${once![index]}\n\nand then\n\n${again![index]}\n\n`)
}

/** Leaves out of a schedule what its failure does not need. */
async function shorten(
  schedule: Schedule,
  played: Played,
  replay: (schedule: Schedule) => Promise<Played>,
): Promise<{ readonly schedule: Schedule; readonly shortest: Played }> {
  for (const event of schedule) {
    const shorter = schedule.filter((other) => other !== event)
    const again = await replay(shorter)
    if (again.failure !== undefined) return shorten(shorter, again, replay)
  }
  return { schedule, shortest: played }
}

/** The error of the check that failed, with the schedule and its story behind its own message. */
async function told(options: ExploreOptions, schedule: Schedule, { failure, story }: Played): Promise<unknown> {
  const { error, check } = failure!
  const text = printSchedule(schedule)
  await options.onFailure?.({ check, schedule: text, story: String(story), drawing: drawStory(story), error })
  const added = [
    `\n\n${tellVerdict(check, text)}:\n\n${String(story)}`,
    `\n\nTo play it again: schedules: { only: '${withFormatVersion(text)}', seed: ${options.schedules?.seed ?? 1} }\n`,
  ].join('')
  if (!isError(error)) return new Error(`${String(error)}${added}`, { cause: error })
  const { message, stack } = error
  error.message = message + added
  // Some test runners print the stack, which begins with the message as it was.
  if (stack !== undefined) error.stack = stack.replace(message, () => error.message)
  return error
}

interface Checked {
  readonly upTo: number
  readonly limit: number
  readonly seed: number
  readonly only: Schedule | undefined
  readonly possible: Piece['possible']
}

/** Every option, and whether it is a function. */
const isFunction: Readonly<Record<keyof ExploreOptions, boolean>> = {
  setup: true,
  run: true,
  always: true,
  eventually: true,
  others: false,
  schedules: false,
  patience: false,
  outsideMs: false,
  server: false,
  onFailure: true,
}

function checkOptions(options: ExploreOptions): Checked {
  if (typeof options?.run !== 'function') throw new TypeError('explore: run must be a function')
  for (const [name, value] of Object.entries(options)) {
    // A check that is misspelt would never fail.
    if (!Object.hasOwn(isFunction, name)) throw new TypeError(`explore: unknown option ${name}`)
    if (isFunction[name as keyof ExploreOptions] && value !== undefined && typeof value !== 'function')
      throw new TypeError(`explore: ${name} must be a function`)
  }
  const { upTo = 6, faults: wanted = faults, limit = 500, seed = 1, only, ...rest } = options.schedules ?? {}
  const [unknown] = Object.keys(rest)
  if (unknown !== undefined) throw new TypeError(`explore: unknown option schedules.${unknown}`)
  for (const [name, value] of Object.entries({ upTo, limit, seed })) {
    if (!Number.isSafeInteger(value) || value < 1) {
      throw new TypeError(`explore: schedules.${name} must be a positive integer, got ${String(value)}`)
    }
  }
  for (const fault of wanted) {
    if (!faults.includes(fault))
      throw new TypeError(`explore: no fault ${String(fault)}; there are ${faults.join(', ')}`)
  }
  for (const name of Object.keys(options.others ?? {})) {
    if (name.includes(',') || name !== name.trim() || name === '') {
      throw new TypeError(`explore: the name of another actor must be a text without commas, got '${name}'`)
    }
  }
  const possible = Object.entries(moments).filter(([, { fault }]) => fault === undefined || wanted.includes(fault))
  return { upTo, limit, seed, only: only === undefined ? undefined : parseSchedule(only), possible }
}
