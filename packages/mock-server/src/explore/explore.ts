/**
 * Runs your code under many fault schedules, and reports a schedule that breaks it.
 *
 * Describe the scenario in {@link ExploreOptions}, and pass it to {@link explore}.
 *
 * @see [Exploring faults](../../../../docs/testing/explore.md)
 *
 * @module
 */

import { defaultFaults, faultPoints, type Fault } from '../control/faults/fault-points.ts'
import { splitEvent, type Schedule } from '../control/faults/schedule.ts'
import { inExploration } from './world/async-context.ts'
import { CachedWorld } from './world/cached-world.ts'
import { withCancellation } from './cancellation.ts'
import { CandidateQueue } from './search/candidate-queue.ts'
import { Coverage } from './report/coverage.ts'
import { ExtraTime } from './search/extra-time.ts'
import { report } from './report/failure.ts'
import { findHeartbeats } from './search/heartbeats.ts'
import { HotLoopPolicy } from './search/hot-loop-policy.ts'
import { HotLoopError } from './search/hot-loop.ts'
import { explainNondeterminism } from './report/nondeterminism.ts'
import { checkOptions, type ExploreOptions, type SearchSettings } from './options.ts'
import { randomFrom } from '../lib/random.ts'
import { printWarning } from '../lib/terminal.ts'
import { Run } from './run.ts'
import { NondeterminismError, type Replay, type RunResult, type Scenario } from './scenario.ts'
import { Search, unqueued, type Candidate } from './search/search.ts'
import { shrink } from './search/shrink.ts'
import { VirtualTime } from './world/virtual-time.ts'
import { World } from './world/world.ts'

export type { ExploreOptions, Fault }
export type { Failure, ScheduleOptions } from './options.ts'
export type { OtherActor, RunContext } from './scenario.ts'
export type { Check } from './report/trace.ts'
export type { WorldOptions } from './world/world.ts'

/**
 * The result of {@link explore} when every check passed.
 *
 * Every fault causes retries, which could fail in turn. {@link ScheduleOptions.upTo} therefore limits which requests
 * get faults. A run of your code stops early if an earlier run reached the same program and cluster state. A few runs
 * can therefore cover thousands of fault schedules.
 */
export interface Exploration {
  /**
   * The number of fault schedules that ran to the end. This can be less than `limit`, because runs that stopped early
   * also count towards `limit`.
   */
  readonly schedules: number
  /**
   * The number of fault schedules that were skipped or stopped early as duplicates. A duplicate leads to the same
   * program and cluster state as another schedule.
   */
  readonly equivalent: number
  /** True if every schedule within the `upTo` bound was covered, and `unexplored` is empty. */
  readonly complete: boolean
  /** The requests that got no fault because they came after `upTo`, such as `CREATE pods`. Retries are not listed. */
  readonly unexplored: readonly string[]
  /** The number of requests in the longest run. */
  readonly requests: number
  /** Faults that were never injected. */
  readonly unmet: readonly Fault[]
}

/**
 * Runs code under many schedules of faults: lagging caches and replicas, crashes, conflicts and lost responses. It also
 * reports hot loops.
 *
 * @example
 * ```ts
 * await explore({
 *   setup: (server) => server.load(manifests),
 *   run: ({ fetch, signal }) =>
 *     myOperator(new KubeClient({ baseURL: 'https://cluster', fetch }), signal),
 *   always: async (server) => expect((await server.dump('pods')).length).toBeLessThanOrEqual(1),
 * })
 * ```
 * @remarks
 * While `explore` runs, it replaces timers, `Date` and random numbers in the whole process. Its virtual time does not
 * wait for real I/O. If your code does I/O other than through the given `fetch`, set the option `outsideMs`.
 *
 * @throws the error of a failed check, with the shortest schedule and its trace; TypeError for an invalid option
 * @see {@link ScheduleOptions.seed} for random numbers, and {@link ScheduleOptions.only} for a schedule's possible entries
 */
export async function explore(options: ExploreOptions): Promise<Exploration> {
  const settings = checkOptions(options)
  const work = inExploration(async (signal: AbortSignal) => {
    const time = new VirtualTime(settings.seed, options.outsideMs ?? 0, signal)
    let world: World | undefined
    try {
      world = new World(options.server ?? {}, time.clock)
      await time.until(world.kube.ready())
      // Run `setup` with its own seed. Otherwise the code under test would generate the same UUIDs as `setup`.
      const restoreRandom = time.useSeed(-1)
      await time.until(Promise.resolve(options.setup?.(world.kube)))
      restoreRandom()
      await time.until(world.begin())
      const explorer = new Explorer(options, settings, new CachedWorld(world, time), time)
      await explorer.warmUp()
      return await (settings.only === undefined ? explorer.search() : explorer.runOnly(settings.only))
    } finally {
      await world?.close()
      time.end()
    }
  })
  return withCancellation(options.signal, work)
}

class Explorer {
  readonly #options: ExploreOptions
  readonly #settings: SearchSettings
  #scenario: Omit<Scenario, 'hotLoopLimit'>
  readonly #world: CachedWorld
  readonly #time: VirtualTime
  readonly #hotLoops: HotLoopPolicy
  readonly #extraTime: ExtraTime

  constructor(options: ExploreOptions, settings: SearchSettings, world: CachedWorld, time: VirtualTime) {
    const { run, always, eventually, others = {}, patience = 60_000 } = options
    const coverage = new Coverage(settings.upTo)
    const { possible } = settings
    const isRepeatable = !time.isOutside
    this.#scenario = { run, always, eventually, others, patience, isRepeatable, coverage, possible }
    this.#options = options
    this.#settings = settings
    this.#world = world
    this.#time = time
    const replay: Replay = (schedule, changes) => this.#newRun(unqueued(schedule), changes).run()
    this.#hotLoops = new HotLoopPolicy(options, replay)
    this.#extraTime = new ExtraTime(options, replay)
  }

  /** Runs the code under test without faults, to learn which watch caches it uses and which requests it sends. */
  async warmUp(): Promise<void> {
    // Print warnings from the code under test in this first run only. No faults are injected here, so any warning is
    // unexpected.
    const first = await this.#expectToPass([], true)
    this.#scenario = { ...this.#scenario, heartbeats: findHeartbeats(first, this.#world.labels) }
    // Loading modules can slow down the first run, and so change its requests. Record the requests of a second run
    // instead, unless `outsideMs` is set.
    const { requests } = this.#options.outsideMs === undefined ? await this.#expectToPass([]) : first
    if (requests.length === 0)
      throw new TypeError('explore: the code made no request; it must use the fetch it is given')
    this.#scenario.coverage.setBaseline(requests.map((request) => this.#world.labels.of(request).info))
    this.#time.patient = false
  }

  async runOnly(schedule: Schedule): Promise<Exploration> {
    const result = await this.#replay(schedule)
    if (result.failure !== undefined) throw await report(this.#options, schedule, result)
    if (result.isCutOffAtHeartbeat) {
      // The run stopped early because the program was sending only periodic writes (heartbeats). A fault or a failure
      // could still come later. Run the schedule again with heartbeat detection turned off.
      this.#scenario = { ...this.#scenario, heartbeats: undefined }
      await this.#expectToPass(schedule)
    }
    await this.#hotLoops.checkPacedLoop(schedule, result)
    await this.#extraTime.warnOfLateRuns()
    const { requests } = result
    return { schedules: 1, equivalent: 0, complete: false, unexplored: [], requests: requests.length, unmet: [] }
  }

  async search(): Promise<Exploration> {
    const { limit, seed } = this.#settings
    const { coverage } = this.#scenario
    const queue = new CandidateQueue(limit, randomFrom(seed), coverage.isLongRun)
    const search = new Search((candidate) => queue.add(candidate))
    const injected = new Set<Fault | undefined>()
    let schedules = 0
    let requests = 0
    for (let candidate = queue.take(); candidate !== undefined; candidate = queue.take()) {
      candidate.played = true
      const result = await this.#runCandidate(candidate, search)
      for (const event of candidate.schedule) injected.add(faultPoints[splitEvent(event).kind]!.fault)
      await this.#hotLoops.checkPacedLoop(candidate.schedule, result)
      await this.#hotLoops.checkTimestampLoop(candidate.schedule, result)
      if (!result.known) schedules++
      requests = Math.max(requests, result.requests.length)
    }
    await this.#extraTime.warnOfLateRuns()
    const { unexplored, bound } = coverage
    const equivalent = Math.max(0, search.decided(bound) - schedules)
    const complete = queue.left === 0 && unexplored.length === 0
    return { schedules, equivalent, complete, unexplored, requests, unmet: this.#reportUnmet(injected) }
  }

  async #runCandidate(candidate: Candidate, search: Search): Promise<RunResult> {
    const { schedule } = candidate
    const result = await this.#run(candidate, search).catch(async (error: unknown) => {
      if (!(error instanceof NondeterminismError)) throw error
      printWarning(explainNondeterminism(await this.#replay(schedule), await this.#replay(schedule)))
      this.#scenario = { ...this.#scenario, isRepeatable: false }
      return this.#run(candidate, search)
    })
    if (result.failure === undefined) return result
    // Shorten the failing schedule. Giving each attempt extra virtual time to converge is slow and rarely matters, so
    // skip that at first. If the shortened schedule passes with extra time, it is a false alarm. In that case, start
    // again with extra time.
    let shortest = await shrink(candidate, result, this.#runWithoutExtraTime)
    if (shortest.result !== result && (await this.#extraTime.recovers(shortest.schedule, shortest.result)))
      shortest = await shrink(candidate, result, this.#run)
    throw await report(this.#options, shortest.schedule, shortest.result)
  }

  readonly #run = async (candidate: Candidate, search?: Search, printsLogs?: boolean): Promise<RunResult> => {
    const result = await this.#runWithoutExtraTime(candidate, search, printsLogs)
    return (await this.#extraTime.recovers(candidate.schedule, result)) ? { ...result, failure: undefined } : result
  }

  readonly #runWithoutExtraTime = async (
    candidate: Candidate,
    search?: Search,
    printsLogs?: boolean,
  ): Promise<RunResult> => {
    const result = await this.#newRun(candidate, {}, search).run(printsLogs)
    if (!(result.failure?.error instanceof HotLoopError)) return result
    if (await this.#hotLoops.confirms(candidate.schedule, result)) return result
    return this.#newRun(unqueued(candidate.schedule), {}).run()
  }

  #newRun(candidate: Candidate, changes: Partial<Scenario>, search?: Search): Run {
    const scenario = { ...this.#scenario, hotLoopLimit: this.#hotLoops.limit, ...changes }
    return new Run(scenario, this.#world, this.#time, candidate, search)
  }

  readonly #replay = (schedule: Schedule, printsLogs?: boolean): Promise<RunResult> =>
    this.#run(unqueued(schedule), undefined, printsLogs)

  async #expectToPass(schedule: Schedule, printsLogs?: boolean): Promise<RunResult> {
    const result = await this.#replay(schedule, printsLogs)
    if (result.failure !== undefined) throw await report(this.#options, schedule, result)
    return result
  }

  /**
   * Returns the faults that were never injected. Also prints a warning if the user listed those faults explicitly, or
   * if nothing was injected at all. Otherwise a test that explored too little would pass silently.
   */
  #reportUnmet(injected: ReadonlySet<Fault | undefined>): Fault[] {
    const requested = this.#options.schedules?.faults
    const unmet = (requested ?? defaultFaults).filter((fault) => !injected.has(fault))
    if (unmet.length > 0 && (requested !== undefined || injected.size === 0)) {
      printWarning(
        `explore: these faults were never injected, because no explored request allows them: ${unmet.join(', ')}`,
      )
    }
    return unmet
  }
}
