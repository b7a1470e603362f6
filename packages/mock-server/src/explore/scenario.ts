import type { FaultPoint } from '../control/fault-points.ts'
import type { Schedule } from '../control/schedule.ts'
import type { KubeServer } from '../server/kube-server.ts'
import type { KubeRequest } from '../apiserver/wire/message.ts'
import type { Check, Trace } from './trace.ts'
import type { Coverage } from './coverage.ts'

/** The argument of `run`. */
export interface RunContext {
  /** Sends requests to the mock server, ignoring the URL's host. It also accepts a path without a host. */
  readonly fetch: typeof globalThis.fetch
  /** The server behind `fetch`. If your client needs an address, pass this server to `serve()` and set `outsideMs`. */
  readonly server: KubeServer
  /** This run's schedule, in the syntax of `schedules.only`. Empty for the fault-free run. */
  readonly schedule: string
  /** Aborts when the program must stop. */
  readonly signal: AbortSignal
  /**
   * The number of earlier calls of `run` since the program started. If your code keeps state between calls, reset that
   * state when this is 0. Reading this property makes `explore` treat the code as stateful.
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
   * Heartbeats still count as progress for this many milliseconds after the start of a run, and after each event. The
   * value is the time of the last non-periodic write in the fault-free run. Stopping a run sooner could miss that
   * write.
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
  /** Idle milliseconds after which a program that does not return is considered finished. */
  readonly patience: number
  readonly hotLoopLimit: number
  /**
   * False if two runs of one schedule may differ, because the code does real I/O or generates values that cannot be
   * seeded. The check for determinism is then skipped.
   */
  readonly isRepeatable: boolean
  /**
   * The periodic writes that do not count as progress. If they counted, every run would continue to the request limit,
   * which is too slow.
   */
  readonly heartbeats?: Heartbeats | undefined
  /**
   * If set, the program gets this much more virtual time, and this many more requests, before `eventually` is checked.
   */
  readonly extraTime?: { readonly ms: number; readonly maxRequests: number }
  /** Selects the writes to serve as dry runs, which cause no watch events. */
  readonly isMuted?: ((request: KubeRequest, number: number) => boolean) | undefined
  /** The events that the search may add to a schedule, as pairs of name and definition. */
  readonly possible: readonly [string, FaultPoint][]
}

/**
 * The result of a run. `failure` is set if a check failed. `known` is set if the run stopped early without a failure,
 * usually in a state that another run had explored.
 */
export interface RunResult {
  readonly trace: Trace
  readonly requests: readonly KubeRequest[]
  /**
   * To find a hot loop that rewrites a timestamp, this run is replayed once for each of these values. In each replay,
   * `Date` advances by that many milliseconds per iteration.
   */
  readonly clockSteps?: readonly number[]
  readonly isCutOffWhileWatching?: boolean
  readonly isCutOffAtHeartbeat?: boolean
  readonly isAtRequestLimit?: boolean
  /** Whether the program was still running or retrying when it was stopped. */
  readonly isUnfinished?: boolean
  /**
   * The virtual time at which the extra time began, and the later times at which the program changed a non-Lease
   * object.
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
