import type { Moment } from '../control/fault-points.ts'
import type { KubeServer } from '../server/kube-server.ts'
import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import type { Check, Story } from './story.ts'

/** What the code under test is called with. */
export interface RunContext {
  /** Talks to the cluster, whatever host the URL names; a path alone is enough. */
  readonly fetch: typeof globalThis.fetch
  /**
   * The same cluster as a host takes it, for clients that need an address: `serve({ server })` of
   * `@freshread/mock-server/http`.
   */
  readonly server: KubeServer
  /** What happens in this run, as `schedules.only` takes it; empty where nothing does. */
  readonly schedule: string
  /** Aborted when the program is over. */
  readonly signal: AbortSignal
  /**
   * How often the code was called before in this life of the program. Only code that looks at it is taken to keep
   * something from one call to the next.
   */
  readonly call: number
}

/** What somebody else does to the cluster at any moment of a run, once. */
export type OtherActor = (kube: KubeServer) => unknown

/** What is played, and how it is judged. */
export interface Piece {
  readonly run: (context: RunContext) => unknown
  readonly always: ((kube: KubeServer) => unknown) | undefined
  readonly eventually: ((kube: KubeServer) => unknown) | undefined
  readonly others: Readonly<Record<string, OtherActor>>
  /** Requests before which something can happen. */
  readonly upTo: number
  /** Milliseconds without a request after which code that does not return is taken to have nothing to do. */
  readonly patience: number
  /** What can happen. */
  readonly possible: readonly [string, Moment][]
}

/** How a run ended: well, in a state that is known, or with the error of a check. */
export interface Played {
  readonly story: Story
  readonly requests: readonly KubeRequest[]
  readonly known?: true
  readonly failure?: { readonly error: unknown; readonly check: Check }
}

/** The code has done something else than the last time. */
export class Unlike extends Error {
  constructor(what: string) {
    super(
      `explore: the code under test does not do the same thing every time. ${what} What it takes from outside, such as ` +
        'files, or keeps from one run to the next, must be given to it anew by `run`.',
    )
  }
}
