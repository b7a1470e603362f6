import { isError } from '@freshread/core/apiserver'
import type { JournalEntry } from '../control/journal/journal.ts'
import { discard, SERVED, type Fate } from '../control/faults/fate.ts'
import {
  checkVariant,
  faultPoints,
  replicaFormError,
  requestTimeoutMs,
  type SearchPoint,
  type Outcome,
} from '../control/faults/fault-points.ts'
import { connectionLost } from '../control/faults/lost-response.ts'
import { isOwnRead } from '../control/faults/optional-reads.ts'
import { actorOf, splitEvent, type Event, type Schedule } from '../control/faults/schedule.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import { callCode } from './world/call-code.ts'
import { describeThrown } from './report/failure.ts'
import { deliver, Process, type IncomingRequest, type CodeCall } from './world/process.ts'
import type { Scenario, RunResult } from './scenario.ts'
import { Progress } from './search/progress.ts'
import type { Candidate, Search } from './search/search.ts'
import type { CachedWorld } from './world/cached-world.ts'
import { Trace, describeFate, describeResponse, type Line } from './report/trace.ts'
import { Hash } from './hash.ts'
import type { VirtualTime } from './world/virtual-time.ts'
import { isBetweenRequests, isIdleEvent, SearchCursor } from './search/search-cursor.ts'
import { captureLogs } from './world/capture-logs.ts'
import type { RunCoverage } from './report/coverage.ts'
import { HotLoopDetector } from './search/hot-loop.ts'
import { Silences } from './world/silences.ts'
import type { PendingResponse } from './world/world.ts'
import { Branching } from './search/branching.ts'
import { isLeasePath, isLeaseRequest, isWriteRequest } from './report/request-labels.ts'

/**
 * The name prefix of a stale-replica fault. For example, `replica 3` serves a read from a replica that stopped updating
 * at request 3.
 */
const replica = 'replica '

/** The message of Node's fetch for a network error. */
const FETCH_FAILED = 'fetch failed'

/**
 * The maximum number of calls of the user's `run` function while faults are active. The same limit applies again after
 * the faults end.
 */
const maxCalls = 20

/** The maximum number of requests that the program under test may send in one run. `extraTimeMs` has its own limit. */
const maxRequests = 1_000

/** The maximum number of timers between two requests that `explore` tries to delay with a `late` fault. */
const maxLate = 3

interface Served extends IncomingRequest {
  readonly number: number
  readonly label: string
  /** Hash of the request. */
  readonly requestKey: number
  readonly response: KubeResponse
  readonly entry: JournalEntry | undefined
  readonly outcome: Outcome
  readonly revision: number
}

type NumberedRequest = Pick<Served, 'request' | 'number'>

const isHandledNow = ({ effect }: Fate): boolean => effect === 'now' || effect === 'twice'

const asDryRun = (request: KubeRequest): KubeRequest => ({ ...request, query: `dryRun=All&${request.query}` })

const hashOf = ({ method, path, query, body }: KubeRequest): number =>
  new Hash().add(`${method} ${path}?${query}`).add(body ?? '').value

/** Thrown to end a run early. */
class Ended {
  readonly failure: RunResult['failure']

  constructor(failure?: RunResult['failure']) {
    this.failure = failure
  }
}

/**
 * One execution of the program under test, with one schedule of faults. Serves the program's requests one at a time.
 */
export class Run {
  readonly #scenario: Scenario
  readonly #world: CachedWorld
  readonly #time: VirtualTime
  readonly #schedule: Schedule
  readonly #coverage: RunCoverage
  readonly #cursor: SearchCursor
  readonly #trace = new Trace()
  readonly #branching: Branching
  readonly #hotLoop: HotLoopDetector
  /** Scheduled actions of other clients that have not run yet. Each runs when the program is idle. */
  readonly #idleEvents: Set<Event>
  readonly #others: Map<string, () => unknown>
  /** Hash of all changes to the cluster. */
  readonly #hash = new Hash()
  #queue: IncomingRequest[] = []
  #served: Served[] = []
  #open = 0
  #hasConcurrentRequests = false
  readonly #requests: KubeRequest[] = []
  #requestLimit = maxRequests
  #eventCount = 0
  /**
   * The sequence numbers of the requests at which the cluster changed. The cause is either the request or an event
   * injected just before it.
   */
  readonly #writes: number[] = []
  /** The times at which the program changed anything but a Lease. */
  readonly #changeTimes = new Set<number>()
  /** The number of the request at which the replica freezes, or 0 if the schedule does not use the replica. */
  readonly #replicaFrozenAt: number
  #faultsEnded = false
  #process = new Process()
  /**
   * The number of timer races since the last request. In a timer race, delaying the timer that is due would let another
   * timer fire first.
   */
  #timerRaces = 0
  /** The number of delayed responses in flight. */
  #delayedResponses = 0
  readonly #silences: Silences
  /** The writes that have yet to take effect. They outlast a crash of the program. */
  readonly #delayedWrites: NumberedRequest[] = []
  readonly #progress: Progress
  /**
   * Whether this run is redundant, because an earlier run reached the same program and cluster state at a timer.
   * `#isLate` detects this, but cannot end the run from inside a timer callback. It sets this flag instead, and
   * `#follow` ends the run.
   */
  #isKnown = false

  /** @param search receives the new schedules that this run discovers. It is undefined for a replay. */
  constructor(scenario: Scenario, world: CachedWorld, time: VirtualTime, candidate: Candidate, search?: Search) {
    const { schedule } = candidate
    this.#scenario = scenario
    this.#world = world
    this.#time = time
    this.#progress = new Progress(time, scenario.heartbeats)
    this.#silences = new Silences(time)
    this.#schedule = schedule
    this.#coverage = scenario.coverage.beginRun(schedule)
    this.#cursor = new SearchCursor(candidate, search, scenario.isRepeatable)
    this.#branching = new Branching(scenario, {
      cursor: this.#cursor,
      coverage: this.#coverage,
      state: (seen, timer) => this.#state(seen, timer),
      haveFaultsEnded: () => this.#faultsEnded,
    })
    this.#hotLoop = new HotLoopDetector(scenario.hotLoopLimit, time, this.#trace)
    this.#idleEvents = new Set(schedule.filter(isIdleEvent))
    this.#others = new Map(Object.entries(scenario.others).map(([name, act]) => [name, () => act(world.kube)]))
    this.#replicaFrozenAt = Number(
      schedule.find(({ name }) => name.startsWith(replica))?.name.slice(replica.length) ?? 0,
    )
  }

  /**
   * Runs the program under test with this fault schedule. Its warnings go to the trace, and also to the console if
   * `printsLogs` is true.
   */
  async run(printsLogs: boolean = false): Promise<RunResult> {
    const stopCapture = captureLogs((text) => this.#note(undefined, text), printsLogs, this.#time.signal)
    return this.#execute().finally(stopCapture)
  }

  async #execute(): Promise<RunResult> {
    await this.#world.begin(this.#replicaFrozenAt > 0)
    // Starting a replica consumes random numbers. Reseed, so that the code under test gets the same numbers with or
    // without a replica.
    this.#time.reseed()
    this.#time.timers.isLate = () => this.#isLate()
    try {
      let isCutOff = await this.#runUntilIdle()
      while (this.#world.isAnyFrozen || this.#delayedWrites.length + this.#silences.size > 0) {
        await this.#endFaults()
        isCutOff = await this.#runUntilIdle()
      }
      if (isCutOff) this.#coverage.recordCutOff()
      const extraTime = this.#scenario.extraTime && (await this.#runExtraTime(this.#scenario.extraTime))
      return { ...(await this.#finish(isCutOff)), ...(extraTime && { extraTime }) }
    } catch (ended) {
      if (!(ended instanceof Ended)) throw ended
      const result = { trace: this.#trace, requests: this.#requests }
      return ended.failure === undefined ? { ...result, known: true } : { ...result, failure: ended.failure }
    } finally {
      await this.#kill()
    }
  }

  /**
   * Calls the code under test until it is idle, retrying after errors and crashes.
   *
   * @returns true if the code was cut off: it reached the call limit or the request limit, or kept sending only
   * heartbeats
   */
  async #runUntilIdle(atLeastMs = 0): Promise<boolean> {
    const notBefore = this.#time.elapsed + atLeastMs
    for (let call = 0; call < maxCalls; call++) {
      const before = this.#writes.length
      const end = await this.#follow(this.#process, notBefore)
      if (end === 'returned') this.#coverage.recordReturn()
      if (end === 'killed') {
        await this.#kill()
        this.#process = new Process()
      } else if (end === 'failed' || (end === 'returned' && this.#writes.length > before)) continue
      else if (end === 'idle' && (await this.#actWhileIdle())) continue
      else return this.#requests.length >= this.#requestLimit || this.#progress.hasIgnoredBeat
    }
    return true
  }

  async #runExtraTime(limits: NonNullable<Scenario['extraTime']>): Promise<RunResult['extraTime']> {
    if (this.#eventCount === 0) this.#coverage.recordCutOff()
    this.#requestLimit = this.#requests.length + limits.maxRequests
    // A `cold` fault delays the start of watch caches. End that fault, and wait for the caches here. Retries of the
    // user's `run` function take no virtual time, so they would never outlast the delay.
    await this.#world.warmUp()
    const startMs = this.#time.elapsed
    this.#changeTimes.clear()
    await this.#runUntilIdle(limits.ms)
    await this.#applyDelayedWrites()
    return { startMs, changeTimes: [...this.#changeTimes] }
  }

  /** Stops the program and checks `eventually`. */
  async #finish(isCutOff: boolean): Promise<RunResult> {
    const isRunning = this.#process.call !== undefined
    const isWaitingOutside = isRunning && this.#open + this.#time.timers.size + this.#world.openWatches === 0
    const result: RunResult = {
      trace: this.#trace,
      requests: this.#requests,
      clockSteps: this.#hotLoop.clockSteps(!isCutOff),
      isCutOffWhileWatching: isCutOff && this.#world.openWatches > 0,
      isCutOffAtHeartbeat: this.#progress.hasIgnoredBeat,
      isAtRequestLimit: this.#requests.length >= maxRequests,
      isUnfinished: isCutOff || isRunning,
    }
    if (isWaitingOutside && this.#eventCount === 0 && !this.#time.isOutside)
      this.#note(undefined, 'the program waits for neither a timer nor the cluster; for real I/O, set outsideMs')
    this.#process.end()
    return { ...result, failure: await this.#failureOf('eventually') }
  }

  /**
   * Called when the program under test is idle. If the schedule has another client's action at this point, runs that
   * action and returns true.
   *
   * Otherwise returns false. In that case, if the program has an open watch, this method asks the search to try each
   * remaining action at this point in a future run.
   */
  async #actWhileIdle(): Promise<boolean> {
    const number = this.#requests.length + 1
    const event = [...this.#idleEvents].find(({ request }) => request === number)
    if (event === undefined) {
      const canReact = this.#world.openWatches > 0 && number <= maxRequests
      if (canReact) this.#branching.atIdle(number, this.#process.hash.value, this.#others.keys())
      return false
    }
    this.#idleEvents.delete(event)
    this.#cursor.passIdleEvent(event)
    const { variant } = this.#beginEvent(event)
    await this.#change(event, event.name, this.#others.get(variant)!).catch((error: unknown) => {
      // The other client's action may throw because the program has already removed an object. End the run without a
      // failure. In a replay, rethrow the error instead.
      throw error instanceof Ended || this.#cursor.isReplay ? error : new Ended()
    })
    return true
  }

  /** Stops the program, ends its watches, waits for its clean-up code, and cancels its timers. */
  async #kill(): Promise<void> {
    this.#process.end()
    this.#silences.clear()
    if (this.#world.openWatches > 0) this.#world.endWatches()
    await this.#time.settle(() => false)
    this.#time.timers.clear()
  }

  /**
   * Applies the delayed writes, breaks silent connections, unfreezes the watch caches of the server and the replica, and
   * stops injecting faults. The code under test can then converge.
   */
  async #endFaults(): Promise<void> {
    this.#faultsEnded = true
    await this.#applyDelayedWrites()
    this.#silences.endAll()
    if (!this.#world.isAnyFrozen) return
    this.#note(undefined, 'the caches catch up')
    await this.#world.apply('calm', () => this.#world.thawAll())
  }

  /**
   * Calls or resumes the code under test, and serves its requests until the code ends or is idle.
   *
   * @param notBefore the earliest virtual time at which code with a pending timer or an open request counts as idle
   */
  async #follow(process: Process, notBefore: number): Promise<'returned' | 'failed' | 'idle' | 'killed'> {
    process.call ??= this.#call(process)
    this.#progress.note()
    for (;;) {
      if (this.#isKnown) throw new Ended()
      await this.#time.settle(() => this.#served.length > 0 || this.#queue.length > 0 || process.call!.over)
      const served = this.#served.shift()
      const incoming = served === undefined ? this.#queue.shift() : undefined
      if (served !== undefined) await this.#respond(served)
      else if (incoming !== undefined) await this.#dispatch(incoming)
      else if (process.call.over && this.#delayedResponses + this.#silences.size === 0) {
        const { call } = process
        process.call = undefined
        if (!('error' in call)) return 'returned'
        this.#onError(call.error)
        return 'failed'
      } else if (this.#isIdle(notBefore)) return 'idle'
      else {
        // With real I/O, a silent program may still be working, so virtual time normally stands still. Advance time
        // only if the program has a timer, or if a request or watch is open, for which the server may have one.
        const pending = this.#time.timers.size + this.#open + this.#silences.size + this.#world.openWatches
        if (this.#time.isOutside && pending === 0) continue
        await this.#world.leave()
        this.#time.pass()
        continue
      }
      if (process.over) return 'killed'
    }
  }

  #isIdle(notBefore: number): boolean {
    if (this.#requests.length >= this.#requestLimit) return !this.#hotLoop.isUndecided
    if (this.#silences.size > 0) return false
    const hasOpenRequest = this.#open + this.#delayedResponses > 0
    // Keep running until `notBefore` only if the program has a timer or an open request. A program with neither could
    // be woken only by the server's watch timeout. Waiting for that timeout would hide that the program never retries.
    if (this.#time.elapsed < notBefore && (hasOpenRequest || this.#time.timers.size > 0)) return false
    return this.#progress.idleMs >= this.#scenario.patience + (hasOpenRequest ? requestTimeoutMs : 0)
  }

  #call(process: Process): CodeCall {
    if (!process.isStateful && this.#open === 0 && this.#time.timers.size === 0 && this.#world.openWatches === 0) {
      process.hash = new Hash()
    }
    return callCode(this.#scenario.run, process, {
      world: this.#world,
      schedule: this.#schedule,
      arrive: (request, isAbortable) => this.#arrive(process, request, isAbortable),
    })
  }

  /**
   * Handles an error from the user's `run` function. A failed assertion fails the test. So does any error before the
   * first injected event. After other errors, `run` is called again, as a controller would retry a reconcile.
   */
  #onError(error: unknown): void {
    const isAssertion = isError(error) && error.name.startsWith('AssertionError')
    this.#note(undefined, `run throws: ${(isError(error) ? error.message : describeThrown(error)).split('\n')[0]}`)
    if (isAssertion || this.#eventCount === 0) throw new Ended({ error, check: 'run' })
  }

  #arrive(process: Process, request: KubeRequest, isAbortable: boolean): Promise<KubeResponse> {
    return new Promise((resolve, reject) => {
      // Requests of a crashed program never complete.
      if (process.over) return
      if (isAbortable && request.signal.aborted) {
        // Stored schedules count such a request, so it takes its turn before it is rejected.
        const abort = (): void => reject(request.signal.reason as Error)
        const drop = (response: KubeResponse): void => {
          discard(response)
          abort()
        }
        return void this.#queue.push({ process, request, isUnsent: true, resolve: drop, reject: abort })
      }
      this.#queue.push({ process, request, resolve, reject })
      if (!isAbortable) return
      request.signal.addEventListener('abort', () => reject(request.signal.reason as Error), { once: true })
    })
  }

  /** Applies the events that are scheduled for this request, and then serves the request unless a fault prevents that. */
  async #dispatch(incoming: IncomingRequest): Promise<void> {
    const { process, request } = incoming
    // Let the code under test finish handling earlier watch events and responses. Otherwise that work would race with
    // this request, and consume seeded random numbers that are meant for the server.
    if (this.#world.openWatches > 0 || this.#hasConcurrentRequests) await this.#time.rest()
    this.#hasConcurrentRequests ||= this.#queue.length > 0
    if (isOwnRead(request)) return this.#serveOwnRead(incoming)
    const number = this.#requests.push(request)
    // The initial fault-free runs wait briefly for real I/O before each advance of virtual time. Over thousands of
    // requests, those waits would add up to minutes, so turn them off. A run gets this far only with a long
    // `extraTimeMs`.
    if (number > 2 * maxRequests) this.#time.patient = false
    this.#timerRaces = 0
    const { info, label } = this.#world.labels.of(request)
    const at: SearchPoint = {
      request,
      info,
      world: this.#world,
      before: process.requests++,
      others: this.#others,
      replicaFreezePoints: this.#replicaFrozenAt > 0 ? [this.#replicaFrozenAt] : this.#writes,
      nextTimer: this.#time.timers.next,
      delayedWrites: this.#delayedWrites.length,
    }
    if (number === this.#replicaFrozenAt) await this.#world.apply('part', () => this.#world.freezeReplica())
    const requestKey = hashOf(request)
    process.hash.count(requestKey)
    this.#cursor.compare(number, '', process.hash.value, () => `was ${request.method} ${request.path}`)
    if (this.#branching.atRequest(number, process.hash.value, at) === 'known') throw new Ended()

    let outcome: Outcome = SERVED
    for (const event of this.#schedule) {
      if (event.request === number && !isBetweenRequests(event))
        outcome = (await this.#apply(event, at, requestKey)) ?? outcome
    }
    const { killed, by, effect, reply } = outcome
    if (killed) return process.end()
    if (by === 'replica' && !(this.#replicaFrozenAt > 0)) throw replicaFormError('explore', number)
    if (effect === 'later' && !incoming.isUnsent) this.#delayedWrites.push({ request, number })
    if (effect === 'twice' && !incoming.isUnsent)
      await this.#serveCopy({ request, number }, 'but the gateway sends it again')
    if (!isHandledNow(outcome) && typeof reply !== 'object') {
      this.#note(number, label, { response: describeFate(outcome, '', false) })
      return this.#withhold(incoming, number, outcome)
    }
    await this.#serve(incoming, number, label, requestKey, outcome)
  }

  /**
   * Serves a read that the client library sends by itself, for example to detect a lagging cache. It is not numbered,
   * so a schedule cannot inject faults into it.
   */
  async #serveOwnRead(incoming: IncomingRequest): Promise<void> {
    const { process, request } = incoming
    const requestKey = hashOf(request)
    process.hash.count(requestKey)
    await this.#serve(incoming, this.#requests.length, this.#world.labels.of(request).label, requestKey, SERVED)
  }

  /**
   * Returns a hash of the combined state of the program, the cluster and the clock. Two runs with the same hash are
   * assumed to continue identically.
   */
  #state(seen: number, timer: string): number {
    return new Hash()
      .count(Number(this.#faultsEnded), this.#replicaFrozenAt, this.#time.elapsed, seen)
      .count(this.#world.written ?? this.#hash.value)
      .count(...this.#silences.state, ...this.#delayedWrites.map(({ request }) => hashOf(request)))
      .add(`${this.#world.state()} ${[...this.#others.keys()].join()} ${timer}`).value
  }

  /**
   * Returns whether this run injects a `late` fault at the timer that is due now. That fault delays the timer, so that
   * another timer fires first.
   *
   * A timer that fires on time still needs testing with the delay. This method may therefore ask the search to inject
   * the fault in a future run.
   */
  #isLate(): boolean {
    const request = this.#requests.length + 1
    const name = ++this.#timerRaces === 1 ? 'late' : `late ${this.#timerRaces}`
    const { hash } = this.#process
    const seen = hash.value
    this.#cursor.compare(request, name, seen, () => 'came')
    const isLate = this.#schedule.some((event) => event.request === request && event.name === name)
    if (isLate) {
      this.#eventCount++
      this.#note(request, faultPoints['late']!.description)
      // Include the timer delay in the hash of the program's state, because a different timer order can lead to a
      // different state.
      hash.add(name)
    } else if (this.#timerRaces <= maxLate && this.#branching.atTimer(request, seen, name) === 'known') {
      this.#isKnown = true
    }
    return isLate
  }

  async #apply(event: Event, at: SearchPoint, requestKey: number): Promise<Outcome | undefined> {
    const { kind, variant } = this.#beginEvent(event)
    const { apply, outcome } = faultPoints[kind]!
    const atRequest = `${event.name} ${requestKey}`
    if (kind === 'tick') this.#hotLoop.startTicking(variant)
    if (kind === 'arrive') await this.#applyDelayedWrites()
    if (apply) await this.#change(event, kind === 'conflict' ? atRequest : event.name, () => apply(at, variant))
    return outcome && this.#world.decide(atRequest, () => outcome(at, variant))
  }

  /** Validates an event and adds it to the trace. Returns the event's kind and variant. */
  #beginEvent(event: Event): ReturnType<typeof splitEvent> {
    const { name, request } = event
    const { kind, variant } = splitEvent(event)
    const point = Object.hasOwn(faultPoints, kind) ? faultPoints[kind] : undefined
    if (actorOf(event) !== undefined && !this.#others.has(variant)) {
      const [example = 'NAME'] = this.#others.keys()
      throw new TypeError(
        `explore: unknown event '${name}' in the schedule; name an actor from the option others that has not run yet, as in '${request} ${kind} ${example}'`,
      )
    }
    if (point === undefined) {
      throw new TypeError(
        `explore: unknown event '${name}' in the schedule; use one of ${Object.keys(faultPoints).join(', ')}, and name actors in the option others`,
      )
    }
    checkVariant('explore', kind, variant)
    this.#eventCount++
    this.#progress.noteEvent()
    this.#note(
      request,
      variant === '' ? point.description : (point.suffixes?.[variant] ?? `${point.description}: ${variant}`),
    )
    return { kind, variant }
  }

  /**
   * Calls `change` to apply a fault or another client's action to the cluster. If storage changed, runs the user's
   * `always` check.
   *
   * @param transition the key under which `CachedWorld` caches the result of `change`
   */
  async #change(event: Event, transition: string, change: () => unknown): Promise<void> {
    const before = this.#world.revision
    const actor = actorOf(event)
    // Another client's action may have effects outside the cluster. It must therefore run now, even if its result is
    // cached.
    await this.#world.apply(transition, change, actor !== undefined)
    const hasChanged = this.#world.revision !== before
    if (actor !== undefined) {
      this.#others.delete(actor)
      this.#branching.history.recordActor(hasChanged)
    }
    if (!hasChanged) return
    this.#hash.add(`${event.request} ${event.name}`)
    this.#noteWrite(event.request)
    await this.#checkAlways()
  }

  async #serve(
    incoming: IncomingRequest,
    number: number,
    label: string,
    requestKey: number,
    outcome: Outcome,
  ): Promise<void> {
    const { revision } = this.#world
    const { by = 'server', rewrite, reply } = outcome
    const { result, entry } =
      !isHandledNow(outcome) && typeof reply === 'object'
        ? { result: Promise.resolve(reply), entry: undefined }
        : await this.#send((rewrite ?? incoming).request, number, by)
    this.#open++
    void result.then((served) => {
      this.#open--
      const response = rewrite?.amend(served) ?? served
      this.#served.push({ ...incoming, number, label, requestKey, response, entry, outcome, revision })
    })
    // Wait for the response. Otherwise concurrent requests would race, and finish in a different order in each run.
    await this.#time.settle(() => this.#served.some((served) => served.request === incoming.request))
  }

  /**
   * Adds a response to the trace, and checks for a hot loop. After a write, it also runs the user's `always` check. It
   * then delivers the response to the code under test, unless a fault drops or delays it.
   */
  async #respond(served: Served): Promise<void> {
    const { process, request, number, label, requestKey, response, entry, outcome, revision } = served
    const now = this.#world.revision
    // The server's own controllers also write, so a new revision during a GET is not the program's write.
    const hasWritten = now !== revision && request.method !== 'GET'
    const { info } = this.#world.labels.of(request)
    this.#progress.noteResponse(request, info, response.status, hasWritten)
    const summary = entry === undefined ? String(response.status) : describeResponse(entry, now)
    const shown = entry?.givenResourceVersion === undefined ? undefined : Number(entry.givenResourceVersion)
    const isRenewal =
      isLeaseRequest(info) &&
      ['get', 'update', 'patch'].includes(info.verb) &&
      response.status === 200 &&
      outcome === SERVED
    this.#note(isOwnRead(request) ? undefined : number, label, {
      response: describeFate(outcome, summary, hasWritten),
      shown,
      isRenewal,
    })
    if (isWriteRequest(info) && response.status < 300 && this.#world.openWatches > 0) {
      const isChange = hasWritten || this.#scenario.isMuted?.(request, number) === true
      const error = this.#hotLoop.record(request, number, label, isChange)
      if (error !== undefined) throw new Ended({ error, check: 'run' })
    }
    if (hasWritten) await this.#afterWrite(request, number, requestKey)
    const { reply, delayMs = 0 } = outcome
    if (reply === 'broken' || reply === 'silent') return this.#withhold(served, number, outcome)
    if (reply !== 'response') return deliver(served, reply)
    if (delayMs === 0 || served.isUnsent) return deliver(served, response)
    this.#delayedResponses++
    this.#time.after(delayMs, () => {
      this.#delayedResponses--
      if (process.over || request.signal.aborted) return
      this.#note(undefined, `the response to request ${number} arrives`)
      process.hash.add(`slow ${number}`)
      deliver(served, response)
    })
  }

  /** Breaks a request's connection, at once or after a silence. */
  #withhold({ process, request, reject }: IncomingRequest, number: number, { reply, delayMs = 0 }: Fate): void {
    if (reply === 'broken') return reject(connectionLost(FETCH_FAILED))
    const { signal } = request
    this.#silences.begin(hashOf(request), delayMs, signal, () => {
      if (process.over) return
      this.#renewRequestLimit()
      this.#progress.noteEvent()
      this.#note(
        undefined,
        signal.aborted ? `the caller gives up on request ${number}` : `the connection of request ${number} breaks`,
      )
      process.hash.add(`silent ${number}`)
      reject(signal.aborted ? signal.reason : connectionLost(FETCH_FAILED))
    })
  }

  /** A program that polls during a long fault can use up its requests, and needs more to recover. */
  #renewRequestLimit(): void {
    this.#requestLimit = Math.max(this.#requestLimit, this.#requests.length + maxRequests)
  }

  async #applyDelayedWrites(): Promise<void> {
    if (this.#delayedWrites.length > 0) this.#renewRequestLimit()
    for (const write of this.#delayedWrites.splice(0)) await this.#serveCopy(write, 'after the delay')
  }

  /** Serves a write whose response the program never sees. */
  async #serveCopy({ request, number }: NumberedRequest, remark: string): Promise<void> {
    const before = this.#world.revision
    const { result } = await this.#send({ ...request, signal: new AbortController().signal }, number, 'server')
    const response = await this.#time.until(result)
    discard(response)
    // Let the caches and the program's watches receive the change, or they would race with the next request.
    await this.#time.rest()
    const hasWritten = this.#world.revision !== before
    this.#progress.noteEvent()
    this.#note(number, this.#world.labels.of(request).label, {
      response: `${response.status}${hasWritten ? ', stored' : ''}, ${remark}`,
    })
    if (hasWritten) await this.#afterWrite(request, this.#requests.length, hashOf(request))
  }

  #send(request: KubeRequest, number: number, by: 'server' | 'replica'): Promise<PendingResponse> {
    return this.#world.send(this.#scenario.isMuted?.(request, number) ? asDryRun(request) : request, by)
  }

  #afterWrite(request: KubeRequest, number: number, requestKey: number): Promise<void> {
    this.#noteWrite(number)
    if (!isLeasePath(request.path)) this.#changeTimes.add(this.#time.elapsed)
    this.#hash.count(requestKey)
    return this.#checkAlways()
  }

  #noteWrite(number: number): void {
    if (this.#writes.at(-1) !== number) this.#writes.push(number)
  }

  async #checkAlways(): Promise<void> {
    const failure = await this.#failureOf('always')
    if (failure !== undefined) throw new Ended(failure)
  }

  async #failureOf(check: 'always' | 'eventually'): Promise<RunResult['failure']> {
    const runCheck = this.#scenario[check]
    try {
      if (runCheck !== undefined) await this.#world.show(runCheck)
      return undefined
    } catch (error) {
      return { error, check }
    }
  }

  #note(request: number | undefined, text: string, details: Partial<Line> = {}): void {
    this.#trace.lines.push({ request, time: this.#time.elapsed, text, revision: this.#world.revision, ...details })
  }
}
