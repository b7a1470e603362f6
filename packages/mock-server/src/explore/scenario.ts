import type { FaultPoint } from '../control/faults/fault-points.ts'
import type { Schedule } from '../control/faults/schedule.ts'
import type { KubeServer } from '../server/kube-server.ts'
import type { KubeRequest } from '../apiserver/wire/message.ts'
import type { Check, Trace } from './report/trace.ts'
import type { Coverage } from './report/coverage.ts'

/** The argument of `run`. */
export interface RunContext {
  /** Sends requests to the mock server, ignoring the URL's host. It also accepts a path without a host. */
  readonly fetch: typeof globalThis.fetch
  /** The server behind `fetch`. If your client cannot use `fetch`, pass this server to `serve()` and set `outsideMs`. */
  readonly server: KubeServer
  /** This run's schedule, in the syntax of `schedules.only`. Empty for the fault-free run. */
  readonly schedule: string
  /** Aborts when the program must stop. */
  readonly signal: AbortSignal
  /**
   * How many times `run` was called before this call, since the program under test last started. If your code keeps
   * state between calls, reset that state when this is 0. Reading this property makes `explore` treat the code as
   * stateful.
   */
  readonly call: number
}

/** Another client's action, which runs at most once per run: before a request, or when the program is idle. */
export type OtherActor = (server: KubeServer) => unknown

/** Describes a program's heartbeats: periodic writes that continue for as long as the program runs. */
export interface Heartbeats {
  /** The kinds of these writes, as `kindOfWrite` returns them. */
  readonly kinds: ReadonlySet<string>
  /**
   * The time of the last non-periodic write in the run without faults, in milliseconds. Stopping the program before
   * that time could miss the write. Heartbeats therefore count as progress for this long after the run starts, and
   * again after each fault or other scheduled action.
   */
  readonly afterMs: number
}

/** The code under test and its checks. */
export interface Scenario {
  readonly run: (context: RunContext) => unknown
  readonly always: ((server: KubeServer) => unknown) | undefined
  readonly eventually: ((server: KubeServer) => unknown) | undefined
  readonly others: Readonly<Record<string, OtherActor>>
  /** Which requests can get a fault. */
  readonly coverage: Coverage
  /** How long a running program may make no progress before it counts as idle, in virtual milliseconds. */
  readonly patience: number
  readonly hotLoopLimit: number
  /**
   * Whether to check that the code under test is deterministic. False if it does real I/O, or generates random values
   * that cannot be seeded.
   */
  readonly isRepeatable: boolean
  /**
   * Periodic writes to ignore when deciding whether the program is idle. Otherwise every run would continue to the
   * request limit, which is too slow.
   */
  readonly heartbeats?: Heartbeats | undefined
  /**
   * If set, the program gets this much more virtual time, and this many more requests, before `eventually` is checked.
   */
  readonly extraTime?: { readonly ms: number; readonly maxRequests: number }
  /** Returns true for a write that the server should handle as a dry run, so that it causes no watch event. */
  readonly isMuted?: ((request: KubeRequest, number: number) => boolean) | undefined
  /** The entries of `faultPoints` that `explore` may inject: the enabled faults, and the actions that are not faults. */
  readonly possible: readonly [string, FaultPoint][]
}

/**
 * The result of running the program under test with one fault schedule. `failure` is set if a check failed.
 *
 * `known` is set if the run stopped early without a failure, usually because an earlier run had reached the same state.
 */
export interface RunResult {
  readonly trace: Trace
  readonly requests: readonly KubeRequest[]
  /**
   * Clock increments, in milliseconds, for detecting a hot loop that rewrites a timestamp. `explore` replays the
   * schedule once for each value, and advances `Date` by that value in every iteration of the suspected loop.
   */
  readonly clockSteps?: readonly number[]
  readonly isCutOffWhileWatching?: boolean
  readonly isCutOffAtHeartbeat?: boolean
  readonly isAtRequestLimit?: boolean
  /** Whether the program was still running or retrying when it was stopped. */
  readonly isUnfinished?: boolean
  /**
   * Set if the program was given extra time to converge. `startMs` is the virtual time at which that period began.
   * `changeTimes` lists when the program then changed an object other than a Lease.
   */
  readonly extraTime?: { readonly startMs: number; readonly changeTimes: readonly number[] }
  readonly known?: true
  readonly failure?: { readonly error: unknown; readonly check: Check } | undefined
}

/** Runs a schedule with some parts of the scenario replaced. */
export type Replay = (schedule: Schedule, changes: Partial<Scenario>) => Promise<RunResult>

/** Thrown if the code under test behaves differently in two runs of the same schedule. */
export class NondeterminismError extends Error {
  override readonly name: string = 'NondeterminismError'

  constructor(difference: string) {
    super(
      `explore: the code under test does not do the same thing every time. ${difference} ` +
        'Create its state inside `run`, and take random names from generateName or crypto.randomUUID(). Read external ' +
        'input such as files before calling explore(), or set outsideMs.',
    )
  }
}
