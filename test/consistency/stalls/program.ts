import fc from 'fast-check'
import { type ServerVersion, serverVersions } from '../../../packages/client/test/server-versions.ts'

/** The state of the server during one episode. */
export type Condition =
  | { readonly kind: 'healthy' }
  /** The cache receives nothing, until the episode ends or for `ms`. */
  | { readonly kind: 'frozen'; readonly ms: number }
  /** The cache receives each write `ms` late. */
  | { readonly kind: 'lag'; readonly ms: number }
  | { readonly kind: 'restart' }

/** How a read is limited. A client that lacks a kind of limit uses a signal instead. */
export interface Limit {
  readonly kind: 'AbortSignal.timeout' | 'abort()' | 'client option' | 'server timeout'
  readonly ms: number
}

/** An optional write, a pause, and a read. */
export interface Step {
  readonly writes: readonly ('create' | 'update')[]
  readonly pauseMs: number
  /** A number gets that object, counting back from the newest. */
  readonly read: 'list' | number
  readonly limit: Limit | undefined
  /** The server returns 429 from the start of the read, with this Retry-After and for as many seconds. */
  readonly throttleSeconds: number | undefined
}

export interface Episode {
  readonly condition: Condition
  readonly steps: readonly Step[]
  /** The server then stays healthy for long enough that every session must return to its cache. */
  readonly isRested: boolean
}

export interface Program {
  readonly server: ServerVersion
  readonly pinTimeoutMs: number
  /** The sessions' jitter. */
  readonly random: number
  readonly episodes: readonly Episode[]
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
    ms: constantFrom(500, 1000, 2000, 3500, 5000, 10_000, 30_000),
  }),
  { nil: undefined, freq: 5 },
)

/** Like a real program, an episode uses one limit for most of its reads. */
const step = (usual: Limit | undefined): fc.Arbitrary<Step> =>
  record({
    writes: constantFrom<Step['writes'][]>([], ['create'], ['create'], ['update'], ['create', 'create']),
    pauseMs: constantFrom(0, 0, 0, 0, 0, 1000, 3000, 6000),
    read: constantFrom<Step['read'][]>('list', 'list', 0, 0, 0, 1),
    limit: oneof({ weight: 3, arbitrary: constant(usual) }, limit),
    throttleSeconds: oneof({ weight: 15, arbitrary: constant(undefined) }, constantFrom(1, 4, 32)),
  })

const episode: fc.Arbitrary<Episode> = limit.chain((usual) =>
  record({ condition, steps: array(step(usual), { minLength: 6, maxLength: 10 }), isRested: fc.boolean() }),
)

/** Consecutive seeds cycle through the server versions. Every fourth program sets `pinTimeoutMs`. */
export function programOf(seed: number): Program {
  const generated = record({
    episodes: array(episode, { minLength: 3, maxLength: 3 }),
    random: constantFrom(0, 0.5, 0.999),
  })
  return {
    ...fc.sample(generated, { seed, numRuns: 1, unbiased: true })[0]!,
    server: serverVersions[seed % serverVersions.length]!,
    pinTimeoutMs: seed % 4 === 3 ? 250 : Infinity,
  }
}
