// Generates two to four overlapping faults, and the calls that meet them.
import * as fc from 'fast-check'
import { sample } from '../../support/sample.ts'

export const NAMES = ['a', 'b', 'c', 'd', 'e', 'f'] as const
/** Every call must outlast faults that have ended by this time. */
export const BRIEF_MS = 50_000
/** Longer than any call. */
export const LASTING_MS = 900_000

export type FaultKind =
  /** The watch cache is frozen. */
  | { readonly kind: 'stall' }
  /** With `doubling`, Retry-After starts at one second and doubles up to 32, as on a real server. */
  | { readonly kind: 'throttling'; readonly retryAfter: number | 'doubling' }
  /** A gateway's rate limit responds with 429, without Retry-After. */
  | { readonly kind: 'rate-limit' }
  | { readonly kind: 'refused' }
  /** Each idle socket of axios's agent has died, and swallows the request that takes it. Other clients have no pool. */
  | { readonly kind: 'dead-sockets'; readonly count: number }
  /** A gateway responds without forwarding the request. */
  | { readonly kind: 'gateway'; readonly status: 502 | 503 }
  /** The connection breaks after the server has handled the request. */
  | { readonly kind: 'lost' }
  /** The connection goes silent for good, before the server has the request. */
  | { readonly kind: 'hang' }
  | { readonly kind: 'slow'; readonly ms: number }

export type Fault = FaultKind & {
  readonly fromMs: number
  readonly untilMs: number
  /** The share of the requests that it hits. A stall has no share. */
  readonly share: number
}

export interface PlannedCall {
  readonly verb: 'create' | 'update' | 'get' | 'cached get' | 'list' | 'cached list' | 'discovery'
  readonly name: string
  readonly atMs: number
}

export interface Program {
  readonly calls: readonly PlannedCall[]
  readonly faults: readonly Fault[]
  /** Seeds the jitter, and the choice of the requests that a fault hits. */
  readonly seed: number
}

const shares = (...values: number[]): fc.Arbitrary<number> => fc.constantFrom(...values)

export const KINDS: Readonly<Record<Fault['kind'], fc.Arbitrary<object>>> = {
  stall: fc.record({ share: shares(1) }),
  throttling: fc.record({ share: shares(0.3, 0.6, 1), retryAfter: fc.constantFrom(1, 2, 8, 'doubling') }),
  'rate-limit': fc.record({ share: shares(0.1, 0.3) }),
  'dead-sockets': fc.record({ share: shares(1), count: fc.constantFrom(1, 4) }),
  refused: fc.record({ share: shares(0.5, 1, 1) }),
  gateway: fc.record({ share: shares(0.3, 1), status: fc.constantFrom(502, 503) }),
  lost: fc.record({ share: shares(0.1, 0.3) }),
  hang: fc.record({ share: shares(0.05, 0.2) }),
  slow: fc.record({ share: shares(0.5, 1), ms: fc.constantFrom(300, 1500) }),
}

export const CALL: fc.Arbitrary<PlannedCall> = fc.record({
  verb: fc.constantFrom(
    'create',
    'update',
    'update',
    'update',
    'get',
    'cached get',
    'list',
    'cached list',
    'cached list',
    'discovery',
  ),
  name: fc.constantFrom(...NAMES),
  // Whole seconds let identical reads share a request.
  atMs: fc.integer({ min: 0, max: 20 }).map((seconds) => seconds * 1000),
})

/** The faults of an even seed end by {@link BRIEF_MS}. Those of an odd one can outlast every call. */
export function programOf(seed: number): Program {
  const ends = fc.integer({ min: 12_000, max: BRIEF_MS })
  const period = fc.record({
    fromMs: fc.integer({ min: 0, max: 10_000 }),
    untilMs: seed % 2 === 0 ? ends : fc.oneof(ends, fc.constantFrom(70_000, 100_000, LASTING_MS, LASTING_MS)),
  })
  const faults = fc
    .shuffledSubarray(Object.keys(KINDS) as Fault['kind'][], { minLength: 2, maxLength: 4 })
    .chain((kinds) => fc.tuple(...kinds.map((kind) => fc.tuple(fc.constant({ kind }), KINDS[kind], period))))
    .map((all) => all.map((parts) => Object.assign({}, ...parts) as Fault))
  const calls = fc.array(CALL, { minLength: 30, maxLength: 30 })
  const [program] = sample(fc.record({ faults, calls }), { seed, numRuns: 1, unbiased: true })
  return { ...program!, seed }
}
