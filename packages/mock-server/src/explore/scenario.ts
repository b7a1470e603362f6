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
  /** The server behind `fetch`. For a client that needs an address, pass it to `serve()` and set `outsideMs`. */
  readonly server: KubeServer
  /** This run's schedule, in the syntax of `schedules.only`. Empty for the fault-free run. */
  readonly schedule: string
  /** Aborts when the program must stop. */
  readonly signal: AbortSignal
  /** The number of earlier calls of `run` since the program started. Read it if your code keeps state between calls. */
  readonly call: number
}

/** Another client's action, which runs at most once per run: before a request, or when the program is idle. */
export type OtherActor = (server: KubeServer) => unknown

/** The periodic writes of a program that never stops making them. */
export interface Heartbeats {
  /** The kinds of these writes, as `kindOfWrite` returns them. */
  readonly kinds: ReadonlySet<string>
  /**
   * How long the fault-free run took to make its last non-periodic write. For this long after the start or an event,
   * periodic writes still count as progress, because they may lead up to such a write.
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
  /** False if two runs may differ, because the code does real I/O or generates values that cannot be seeded. */
  readonly isRepeatable: boolean
  /**
   * The periodic writes that do not count as progress. Otherwise every run would continue to the request limit, which
   * is too slow.
   */
  readonly heartbeats?: Heartbeats | undefined
  /** Lets the program continue before `eventually` is checked. */
  readonly extraTime?: { readonly ms: number; readonly maxRequests: number }
  /** Selects the writes to serve as dry runs, which cause no watch events. */
  readonly isMuted?: ((request: KubeRequest, number: number) => boolean) | undefined
  /** The enabled events. */
  readonly possible: readonly [string, FaultPoint][]
}

/** How a run ended: normally, early in a state that is already `known`, or with a failed check. */
export interface RunResult {
  readonly trace: Trace
  readonly requests: readonly KubeRequest[]
  /** The clock steps, in milliseconds, with which to replay this run when looking for a hot loop on a timestamp. */
  readonly clockSteps?: readonly number[]
  readonly isCutOffWhileWatching?: boolean
  readonly isCutOffAtHeartbeat?: boolean
  readonly isAtRequestLimit?: boolean
  /** Whether the program was still running or retrying when it was stopped. */
  readonly isUnfinished?: boolean
  /** When the extra time began, and each time at which the program changed anything but a Lease from then on. */
  readonly extraTime?: { readonly startMs: number; readonly changeTimes: readonly number[] }
  readonly known?: true
  readonly failure?: { readonly error: unknown; readonly check: Check } | undefined
}

/** Runs a schedule with some parts of the scenario replaced. */
export type Replay = (schedule: Schedule, changes: Partial<Scenario>) => Promise<RunResult>

/** The code behaved differently in two runs of the same schedule. */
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
