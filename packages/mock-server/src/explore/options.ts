import { checkOptionNames, type OptionNames } from '@freshread/core/apiserver'
import { defaultFaults, faultPoints, faults, type Fault } from '../control/faults/fault-points.ts'
import { parseSchedule, type Schedule } from '../control/faults/schedule.ts'
import type { KubeServer, KubeServerOptions } from '../server/kube-server.ts'
import { checkOptions as checkServerOptions, checkServerOptionNames } from '../server/options.ts'
import { withPreset } from '../server/preset.ts'
import type { OtherActor, RunContext, Scenario } from './scenario.ts'
import type { Check } from './report/trace.ts'
import type { WorldOptions } from './world/world.ts'

/**
 * Selects the schedules that `explore` tries. A schedule lists the faults and other events to inject into one run of
 * your code.
 */
export interface ScheduleOptions {
  /**
   * Injects faults only at the first `upTo` requests of a run.
   *
   * By default, `upTo` is the number of requests in the fault-free run, but at least 6. A fault or an action of
   * `others` can make a run longer than that. With the default, a later request also gets faults in two cases:
   *
   * - The run's schedule has no fault so far, only actions of `others`.
   * - The request's verb and target, such as `GET pods/a`, occur neither earlier in the run nor in the fault-free run.
   */
  readonly upTo?: number
  /** The kinds of fault to inject. Default: all except `gatewayTimeout`, `silent`, `delayedWrite` and `repeatedWrite`. */
  readonly faults?: readonly Fault[]
  /**
   * The maximum number of runs. If there are more schedules, up to half of the runs are sampled at random.
   * Default 500.
   *
   * The search tries schedules in this order:
   *
   * - The actions of `others`, for up to half of the runs. Each action is tried alone, and then with one fault at each
   *   request that the action caused.
   * - Schedules with a single fault. If the fault-free run has more than six requests, faults at writes come before
   *   faults at reads.
   * - Longer schedules, and faults at Lease renewals.
   */
  readonly limit?: number
  /**
   * Seeds the random numbers of the search, the server and the code. Default 1.
   *
   * The seed determines the results of `Math.random`, and the random bytes, integers and UUIDs of Web Crypto and
   * `node:crypto`. Some values cannot be seeded:
   *
   * - Generated keys, and some signatures.
   * - The results of a function that was saved before `explore` started, as in `const { randomBytes } =
   *   require('node:crypto')`.
   * - The results of a library that keeps state between calls, such as nanoid or version 7 of uuid.
   *
   * If such a value appears only inside an object that you write, `explore` warns and continues. If it changes an
   * object's name or the requests themselves, `explore` fails with a `NondeterminismError`.
   */
  readonly seed?: number
  /**
   * Runs only this schedule, as printed by a failure.
   *
   * A schedule lists the events to inject. Most are named after a {@link Fault}, such as `late`, which delays a timer
   * by up to a second. A `conflict` is never injected at a create with `generateName`.
   *
   * Under `gatewayTimeout` and `silent`, a write takes effect unless `dropped` follows, as in `2 silent dropped`. The
   * caller of a `delayedWrite` gets 504, unless `broken` or `silent` follows.
   *
   * These events are not named after a fault:
   *
   * | Event | Meaning |
   * |---|---|
   * | `unanswered` | The fault `lost`, after the request has taken effect |
   * | `arrive` | The writes that `delayedWrite` has held back take effect |
   * | `other` | An action of `others` runs before a request |
   * | `idle` | An action of `others` runs when the program is idle |
   * | `tick` | The clock moves with the program's writes, to reveal a hot loop |
   *
   * `server.control.schedule()` replays most schedules on any mock server. `freshread explore --only` and the dashboard's
   * lab cannot replay `other`.
   */
  readonly only?: string
}

/** A failed check and the schedule that caused it. */
export interface Failure {
  /** The option whose callback threw. A hot loop is reported as `run`. */
  readonly check: Check
  /**
   * The shortest failing schedule found. Replay it with {@link ScheduleOptions.only}. Unlike the schedule in the error's
   * message, it has no `v1:` marker, because tests compare this value.
   */
  readonly schedule: string
  /**
   * The run's requests, events and logged errors, one per line. The errors include exceptions from `run` and from a
   * `Controller`'s `reconcile`.
   *
   * The output of `console.warn` and `console.error` appears here too. It reaches the console only in the first,
   * fault-free run. A series of Lease renewals is shown as its first request and a count.
   */
  readonly trace: string
  /** The trace as an SVG document. */
  readonly drawing: string
  readonly error: unknown
}

/** Options of `explore`. */
export interface ExploreOptions {
  /** Creates the objects that every run starts with. */
  readonly setup?: (server: KubeServer) => unknown
  /**
   * The code under test. It can be a reconcile function, which is called again as long as it writes or throws. It can
   * also be a program that runs until its signal aborts. Create all state inside this function, so that a simulated
   * crash discards the state.
   *
   * A function that returns is called up to 20 times while faults last, and up to 20 times afterwards. `explore`
   * assumes that the function keeps no state between calls, and skips runs that would then be equivalent. If your
   * function does keep state, reset that state whenever {@link RunContext.call} is 0. Once your function reads `call`,
   * `explore` treats it as stateful.
   */
  readonly run: (context: RunContext) => unknown
  /** An invariant, checked after each write. Throw to fail. */
  readonly always?: (server: KubeServer) => unknown
  /**
   * Checked at the end, when every fault has ended and the code is idle. Throw to fail.
   *
   * If this check throws and the program had not finished, the run is repeated with more virtual time, as described in
   * {@link ExploreOptions.extraTimeMs}.
   */
  readonly eventually?: (server: KubeServer) => unknown
  /**
   * Other clients' actions by name. Each action runs at most once per run, before one of the program's requests. If the
   * program has an open watch, each action that has not run yet is also tried when the program is idle. This finds
   * programs that miss a change because they do not watch the changed resource.
   *
   * An action may need an object that the program has already removed. So if an action throws while the program is
   * idle, `explore` skips that action instead of failing.
   */
  readonly others?: Readonly<Record<string, OtherActor>>
  readonly schedules?: ScheduleOptions
  /**
   * How long a running program may make no progress before it counts as idle, in virtual milliseconds. Default 60,000.
   * Repeated reads, Lease renewals and heartbeats are not progress. A program also counts as idle after 1,000 requests.
   */
  readonly patience?: number
  /**
   * Extra virtual milliseconds for an unfinished program if `eventually` fails. In that time, a retry after a long
   * backoff or a periodic requeue can still make the check pass. With 0, such a run fails.
   *
   * A periodic requeue can hide a missed event. So if a run needs the extra time, a warning says how late it passed.
   *
   * The extra time ends early if the program has no timer left, or reaches a request limit. That limit is 1,000
   * requests, plus one for each second beyond the first hour. With `outsideMs`, only schedules with an `idle` event get
   * extra time, unless you set this option.
   *
   * Use `25 * 3_600_000` for a program that acts once a day. Every request in that time is served, so a day of Lease
   * renewals is slow. Explore such a controller without leader election.
   *
   * @default 3_600_000
   */
  readonly extraTimeMs?: number
  /**
   * The limit on changes that trigger each other through a watch, without a timer in between. The first 20 changes of
   * each object do not count. `Infinity` turns the check off. For a program with an open watch, `explore` detects three
   * kinds of hot loop:
   *
   * - The program exceeds the limit, but stops writing when its watch events are suppressed. A burst that needs no
   *   watch events, such as a `for` loop, passes and turns the check off.
   * - The program rewrites a timestamp, so it exceeds the limit only when `Date` advances with its writes (`tick` in a
   *   schedule). A timestamp in whole seconds is found only if it is written unconditionally and the program otherwise
   *   becomes idle.
   * - The program still updates an object more than once per second after 1,000 requests, but stops when its watch
   *   events are suppressed. A debounced loop behaves like this, but so does a heartbeat whose watch event schedules
   *   the next write.
   *
   * If this option is unset, the limit is 3,000 changes, and only a loop on a timestamp in milliseconds fails. Any
   * other loop causes a warning, and the run continues. Reaching 3,000 changes can take longer than a test runner's
   * default timeout.
   *
   * With `outsideMs`, only the first kind of loop is detected.
   *
   * A heartbeat updates an object at intervals of a second or more. Heartbeats, periodic requeues and Lease renewals are
   * not hot loops. A loop that is as slow as a heartbeat, or that has no watch, also passes.
   *
   * If the program has a heartbeat, the fault-free run continues for 1,000 requests. That would be too slow for every
   * run, so the other runs stop once the program sends only heartbeats. The result then has `complete: false`.
   */
  readonly hotLoopLimit?: number
  /**
   * How many real milliseconds to wait for the code's next request before virtual time advances. Set it if your code
   * does real I/O, for example with a socket or a child process. Default 0.
   *
   * Virtual time waits for the `fetch` that `run` receives, and for the asynchronous functions of Web Crypto and
   * `node:crypto`. It does not wait for files, sockets, zlib, or a crypto function that was saved before `explore`
   * started, such as a `promisify(scrypt)` at the top of a module. For those, set this option.
   *
   * For client-node, use `makeKubeConfig(fetch)` from `@freshread/client/client-node` instead. If another client cannot
   * use `fetch`, also call `serve` to expose the run's `server` over HTTP:
   *
   * ```ts
   * await explore({
   *   run: async ({ server, signal }) => {
   *     const served = await serve({ server })
   *     signal.addEventListener('abort', () => void served.close())
   *     await fetch(`${served.url}/api/v1/pods`)
   *   },
   *   outsideMs: 200,
   *   schedules: { limit: 5 },
   * })
   * ```
   *
   * Such runs are slower, find fewer hot loops, and are not checked for determinism. Their virtual time is only about
   * ten times as fast as real time.
   */
  readonly outsideMs?: number
  /**
   * Stops exploring and restores the real timers.
   *
   * The real timers return when `explore` ends, or when the test times out in vitest or Jest 30. In other runners, pass a
   * `signal`, such as `t.signal` in node:test.
   *
   * Ctrl-C and SIGTERM stop an exploration, even if the code under test handles them, as `runOperator` does. The
   * process then exits. If other code in the process also handles the received signal, `explore` rejects instead.
   */
  readonly signal?: AbortSignal
  /** Options of the server. The simulated cluster and the garbage collector are not supported. */
  readonly server?: WorldOptions
  /** Called before a failure is thrown, for example to save the drawing. */
  readonly onFailure?: (failure: Failure) => unknown
}

export interface SearchSettings {
  readonly upTo: number | undefined
  readonly limit: number
  readonly seed: number
  readonly only: Schedule | undefined
  readonly possible: Scenario['possible']
}

/** Maps the name of every option to whether its value must be a function. */
const isFunction: Readonly<Record<keyof ExploreOptions, boolean>> = {
  setup: true,
  run: true,
  always: true,
  eventually: true,
  others: false,
  schedules: false,
  patience: false,
  extraTimeMs: false,
  hotLoopLimit: false,
  outsideMs: false,
  server: false,
  signal: false,
  onFailure: true,
}

const SCHEDULE_NAMES: OptionNames<ScheduleOptions> = { upTo: true, faults: true, limit: true, seed: true, only: true }

/** The server options that `explore` sets itself, each with its remedy. */
const RESERVED: Readonly<Record<Exclude<keyof KubeServerOptions, keyof WorldOptions | 'preset' | 'cluster'>, string>> =
  {
    storage: 'create the objects in setup instead',
    clock: 'remove it, because every run has virtual time',
    journalLimit: "remove it, and read a run's requests in the failure's trace",
    initialResourceVersion: 'remove it',
    seed: 'pass schedules.seed instead',
  }

function checkServer(server: KubeServerOptions): void {
  checkServerOptionNames('explore: server', server)
  for (const [name, remedy] of Object.entries(RESERVED)) {
    if (Reflect.get(server, name) !== undefined) throw new TypeError(`explore: server.${name} cannot be set; ${remedy}`)
  }
  checkServerOptions(server)
  const { cluster, controllers } = withPreset(server)
  if (cluster || controllers?.includes('garbagecollector')) {
    throw new TypeError(
      'explore: the simulated cluster and its garbage collector are not supported; remove them from server',
    )
  }
}

/**
 * Validates the options, and returns the search settings with their defaults applied.
 *
 * @throws TypeError for an unknown or invalid option
 */
export function checkOptions(options: ExploreOptions): SearchSettings {
  checkOptionNames('explore', options, isFunction, (name) =>
    Object.hasOwn(SCHEDULE_NAMES, name) ? `pass it as { schedules: { ${name}: … } }` : undefined,
  )
  if (typeof options?.run !== 'function') throw new TypeError('explore: run must be a function')
  for (const [name, value] of Object.entries(options)) {
    if (isFunction[name as keyof ExploreOptions] && value !== undefined && typeof value !== 'function')
      throw new TypeError(`explore: ${name} must be a function`)
  }
  if (options.signal !== undefined && typeof options.signal?.addEventListener !== 'function') {
    throw new TypeError('explore: signal must be an AbortSignal')
  }
  const { extraTimeMs, hotLoopLimit } = options
  if (extraTimeMs !== undefined && !(Number.isFinite(extraTimeMs) && extraTimeMs >= 0)) {
    throw new TypeError(`explore: extraTimeMs must be a finite number of at least 0, got ${String(extraTimeMs)}`)
  }
  if (hotLoopLimit !== undefined && !(typeof hotLoopLimit === 'number' && hotLoopLimit > 0)) {
    throw new TypeError(`explore: hotLoopLimit must be a positive number or Infinity, got ${String(hotLoopLimit)}`)
  }
  checkServer(options.server ?? {})
  checkOptionNames('explore: schedules', options.schedules, SCHEDULE_NAMES)
  const { upTo, faults: wanted = defaultFaults, limit = 500, seed = 1, only } = options.schedules ?? {}
  for (const [name, value] of Object.entries({ upTo, limit, seed })) {
    if (value !== undefined && (!Number.isSafeInteger(value) || value < 1)) {
      throw new TypeError(`explore: schedules.${name} must be a positive integer, got ${String(value)}`)
    }
  }
  if (only !== undefined && typeof only !== 'string') {
    throw new TypeError(
      `explore: schedules.only must be one string, such as '2 stale, 4 crash', got ${Array.isArray(only) ? 'an array' : String(only)}`,
    )
  }
  // An empty string selects no faults, like an empty array.
  if (!Array.isArray(wanted) && wanted?.length !== 0) {
    const example = typeof wanted === 'string' ? wanted : 'stale'
    throw new TypeError(`explore: schedules.faults must be an array, such as ['${example}'], got ${String(wanted)}`)
  }
  for (const fault of wanted) {
    if (!faults.includes(fault))
      throw new TypeError(`explore: unknown fault ${String(fault)}; use one of ${faults.join(', ')}`)
  }
  for (const name of Object.keys(options.others ?? {})) {
    if (name.includes(',') || name !== name.trim() || name === '') {
      throw new TypeError(
        `explore: a name in others must be a non-empty string without surrounding spaces or commas, got '${name}'`,
      )
    }
  }
  const possible = Object.entries(faultPoints).filter(([, { fault }]) => fault === undefined || wanted.includes(fault))
  return { upTo, limit, seed, only: only === undefined ? undefined : parseSchedule(only), possible }
}
