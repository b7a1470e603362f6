import type { SessionOptions } from '@freshread/client'
import * as fc from 'fast-check'
import { type ServerVersion, serverVersions } from '../../../packages/client/test/support/clusters/server-versions.ts'
import { sample } from '../../support/sample.ts'
import { gatedVersionOf } from './gate.ts'

/** The state of the server during one episode. */
export type Condition =
  | { readonly kind: 'healthy' }
  /** The watch cache receives no events for `ms`, or until the episode ends if that is sooner. */
  | { readonly kind: 'frozen'; readonly ms: number }
  /** The cache receives each write `ms` late. */
  | { readonly kind: 'lag'; readonly ms: number }
  /** The cache lags by `ms` while another client keeps writing Secrets, so it never reaches etcd's newest revision. */
  | { readonly kind: 'steady lag'; readonly ms: number }
  | { readonly kind: 'restart' }

/** A read's timeout, and how it is set. A client that does not support the kind uses an AbortSignal instead. */
export interface Limit {
  readonly kind: 'AbortSignal.timeout' | 'abort()' | 'client option' | 'server timeout'
  readonly ms: number
}

/** Failures to inject into a read's requests, starting `afterMs` after the read begins. */
export interface Fault {
  /**
   * `throttled` and `initializing` return 429 for `seconds[0]` seconds. The others fail one request per entry of
   * `seconds`.
   */
  readonly kind: 'throttled' | 'initializing' | 429 | 500 | 503 | 'reset'
  readonly afterMs: number
  /** The values of Retry-After; 0 for none. */
  readonly seconds: readonly number[]
}

/** An optional write, a pause, and a read. */
export interface Step {
  readonly writes: readonly ('create' | 'update')[]
  /** The timeout of each write. A write that fails with it is repeated without it. */
  readonly writeLimit?: Limit | undefined
  /** After the writes, another client updates the newest object. */
  readonly hasForeignWrite?: boolean
  readonly pauseMs: number
  /** After the pause, another client creates an object. If the read is a GET, it requests that object. */
  readonly hasForeignCreate?: boolean
  /**
   * This long after the read starts, another client creates an object, and the session that never pins starts a second
   * read.
   */
  readonly overlapMs?: number | undefined
  /** The ordinary session creates an object every second until its read ends. */
  readonly isBusy?: boolean
  /**
   * The read to send:
   * - A number n: a GET of the nth newest object.
   * - 'list': a list of all objects.
   * - 'first page': a list with a `limit`.
   * - 'cached list': a list with a `limit` and `resourceVersion=0`.
   */
  readonly read: 'list' | 'first page' | 'cached list' | number
  readonly limit: Limit | undefined
  readonly fault: Fault | undefined
  /** The replica that serves the read, if there are two. The episode's condition affects only replica 0. */
  readonly replica: 0 | 1
}

export interface Episode {
  readonly condition: Condition
  readonly steps: readonly Step[]
  /** Whether a healthy period follows, after which every session must read from the watch cache again. */
  readonly isRested: boolean
}

export type ProgramOptions = Pick<SessionOptions, 'fallback' | 'plainReads'>

export interface Program {
  readonly server: ServerVersion
  readonly options: ProgramOptions
  /** The time of a round trip. */
  readonly latencyMs: number
  /** The time from the headers of a successful list to its body. */
  readonly bodyMs: number
  readonly replicas: 1 | 2
  /** Each step has a session of its own, from `freshReadToken()`. */
  readonly isPerRequest: boolean
  /** The fixed result of the sessions' `random` option, which sets their jitter. */
  readonly random: number
  readonly episodes: readonly Episode[]
}

/** Consecutive seeds cycle through these. Their number is prime, so that each meets every server version. */
const OPTIONS: readonly ProgramOptions[] = [
  {},
  {},
  {},
  { fallback: 'unpin' },
  {},
  { plainReads: 'after-write' },
  {},
  { fallback: 'error' },
  {},
  {},
  { fallback: 'unpin', plainReads: 'after-write' },
]

export function sessionOptionsOf({ options, random }: Program): SessionOptions {
  return { ...options, random: () => random }
}

const { array, constant, constantFrom, oneof, option, record } = fc

const condition: fc.Arbitrary<Condition> = oneof(
  { weight: 1, arbitrary: record({ kind: constantFrom('healthy', 'restart') }) },
  { weight: 3, arbitrary: record({ kind: constant('frozen'), ms: constantFrom(1500, 5000, Infinity, Infinity) }) },
  { weight: 2, arbitrary: record({ kind: constant('lag'), ms: constantFrom(200, 2000, 5000) }) },
)

const limit: fc.Arbitrary<Limit | undefined> = option(
  record({
    kind: constantFrom('AbortSignal.timeout', 'abort()', 'client option', 'server timeout'),
    ms: constantFrom(500, 1000, 2000, 3500, 5000, 7000, 10_000, 30_000),
  }),
  { nil: undefined, freq: 5 },
)

const fault: fc.Arbitrary<Fault> = oneof(
  record({
    kind: constantFrom('throttled', 'initializing'),
    afterMs: constant(0),
    seconds: constantFrom([1], [4], [8], [32]),
  }),
  record({ kind: constantFrom(429, 503), afterMs: constantFrom(0, 300, 3000, 7000), seconds: constant([1]) }),
  record({
    kind: constantFrom<Fault['kind'][]>(503, 'reset'),
    afterMs: constantFrom(0, 300, 3000, 7000),
    seconds: constant([0]),
  }),
  constantFrom<Fault[]>(
    { kind: 500, afterMs: 0, seconds: [0] },
    { kind: 429, afterMs: 0, seconds: [1, 2, 4, 8, 16, 32] },
  ),
)

/** Generates a step. As in a real program, most reads of an episode use the same timeout, `usual`. */
const step = (usual: Limit | undefined): fc.Arbitrary<Step> =>
  record({
    writes: constantFrom<Step['writes'][]>([], ['create'], ['create'], ['update'], ['create', 'create']),
    pauseMs: constantFrom(0, 0, 0, 0, 0, 1000, 3000, 6000),
    read: constantFrom<Step['read'][]>('list', 'list', 'cached list', 'cached list', 0, 0, 0, 1),
    limit: oneof({ weight: 3, arbitrary: constant(usual) }, limit),
    fault: oneof({ weight: 3, arbitrary: constant(undefined) }, fault),
    replica: constantFrom(0, 1),
  })

const episode: fc.Arbitrary<Episode> = limit.chain((usual) =>
  record({ condition, steps: array(step(usual), { minLength: 6, maxLength: 10 }), isRested: fc.boolean() }),
)

/** Consecutive seeds cycle through the server versions. */
export function programOf(seed: number, options: ProgramOptions = OPTIONS[seed % OPTIONS.length]!): Program {
  const generated = record({
    episodes: array(episode, { minLength: 3, maxLength: 3 }),
    random: constantFrom(0, 0.5, 0.999),
    latencyMs: constantFrom(0, 30, 30, 120),
    bodyMs: constantFrom(0, 0, 0, 900),
    replicas: constantFrom(1, 1, 2),
    isPerRequest: constantFrom(false, false, true),
  })
  const program = {
    ...sample(generated, { seed, numRuns: 1, unbiased: true })[0]!,
    server: serverVersions[seed % serverVersions.length]!,
    options,
  }
  return withWriteLimits(withForeignWrites(program, seed), seed)
}

const writeLimit: fc.Arbitrary<Limit> = record({
  kind: constantFrom('AbortSignal.timeout', 'client option'),
  ms: constantFrom(1000, 2000, 3000),
})

function withWriteLimits(program: Program, seed: number): Program {
  const episodes = program.episodes.map((each, index) => {
    const limits = sample(writeLimit, { seed: seed + index, numRuns: each.steps.length, unbiased: true })
    return { ...each, steps: each.steps.map((original) => ({ ...original, writeLimit: limits.pop() })) }
  })
  return { ...program, episodes }
}

function withForeignWrites(program: Program, seed: number): Program {
  const numRuns = program.episodes.flatMap(({ steps }) => steps).length
  const choices = sample(constantFrom(false, false, true), { seed, numRuns, unbiased: true })
  const episodes = program.episodes.map((each) => ({
    ...each,
    steps: each.steps.map((original) => ({ ...original, hasForeignWrite: choices.pop()! })),
  }))
  return { ...program, episodes }
}

const stepUnderSteadyLag: fc.Arbitrary<Step> = record({
  // There are no updates, because Kubernetes 1.38 would reject them all under this lag.
  writes: constantFrom<Step['writes'][]>([], ['create'], ['create']),
  pauseMs: constantFrom(0, 0, 1000),
  hasForeignCreate: fc.boolean(),
  // These times fall within the first attempt, the retry delay, and the second attempt.
  overlapMs: constantFrom(undefined, undefined, 1000, 3500, 3500, 5000),
  read: constantFrom<Step['read'][]>('list', 'list', 'cached list', 'first page', 0, 0),
  limit: oneof(constant(undefined), limit, limit),
  // Omit the `initializing` fault. An initializing cache never makes a read wait, so it cannot also lag.
  fault: oneof({ weight: 7, arbitrary: constant(undefined) }, fault).map((each) =>
    each?.kind === 'initializing' ? undefined : each,
  ),
  replica: constant(0),
}).map((each) =>
  // A second read would use up some of a series of failures, so the reference would meet fewer than the session.
  each.fault && each.fault.seconds.length > 1 ? { ...each, overlapMs: undefined } : each,
)

/** Makes the watch cache lag for longer than the server waits, on a server version that then returns 429. */
export function withSteadyLag(program: Program, seed: number): Program {
  const lagging: fc.Arbitrary<Episode> = record({
    condition: record({ kind: constant('steady lag'), ms: constantFrom(4000, 4000, 8000, 15_000) }),
    steps: array(stepUnderSteadyLag, { minLength: 5, maxLength: 5 }),
    isRested: constantFrom(false, false, true),
  })
  const episodes = sample(lagging, { seed, numRuns: 2, unbiased: true }).map((each, first) => ({
    ...each,
    steps: each.steps.map((original, index) => ({ ...original, isBusy: (first + index) % 2 === 0 })),
  }))
  return withWriteLimits({ ...program, episodes, replicas: 1, server: gatedVersionOf(seed) }, seed)
}
