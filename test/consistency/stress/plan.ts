import { array, constantFrom, nat, oneof, record, type Arbitrary } from 'fast-check'
import { sample } from '../../support/sample.ts'
import { type Fault, FAULTS } from './cluster.ts'

/** A read's resourceVersion semantics: unset, "0", NotOlderThan or Exact. */
export type Consistency = 'newest' | 'any' | 'not older' | 'exact'

/**
 * One request of a client. `object` and `replica` are indexes, taken modulo their counts. `version` selects the nth
 * newest version that clients have received.
 */
export type Step = { readonly replica: number; readonly pauseMs: number } & (
  | {
      readonly do: 'get'
      readonly object: number
      readonly consistency: Exclude<Consistency, 'exact'>
      readonly version: number
    }
  | { readonly do: 'list'; readonly consistency: Consistency; readonly version: number; readonly limit: number }
  | { readonly do: 'create' | 'update' | 'patch' | 'delete'; readonly object: number }
  | {
      readonly do: 'watch'
      /** `any` and `newest` start with initial events, at any or the newest version. `seen` resumes from `version`. */
      readonly from: 'any' | 'newest' | 'seen'
      readonly version: number
      /** A slow reader pauses after each chunk. A dead reader reads nothing until the round is over. */
      readonly reader: 'quick' | 'slow' | 'dead'
    }
)

/** A fault to inject, `afterMs` after the previous fault. */
export interface Disturbance {
  readonly afterMs: number
  readonly fault: Fault | 'compact'
  readonly replica: number
  readonly ms: number
}

/** The requests and faults of one round. The cluster is healthy before and after it. */
export interface Plan {
  readonly clients: readonly (readonly Step[])[]
  readonly disturbances: readonly Disturbance[]
  /** Whether the round starts by restoring the last backup. */
  readonly restore: boolean
}

const common = { replica: nat(99), pauseMs: constantFrom(0, 0, 0, 5, 20, 50) }
const object = nat(99)
const version = constantFrom(0, 0, 0, 1, 2, 5, 12)
const one = <const T extends string>(text: T): Arbitrary<T> => constantFrom(text)

const step = oneof(
  {
    weight: 10,
    arbitrary: record({
      ...common,
      do: one('get'),
      object,
      consistency: constantFrom('newest', 'newest', 'any', 'not older', 'not older'),
      version,
    }),
  },
  {
    weight: 5,
    arbitrary: record({
      ...common,
      do: one('list'),
      consistency: constantFrom('newest', 'any', 'not older', 'exact'),
      version,
      limit: constantFrom(0, 0, 1, 3),
    }),
  },
  {
    weight: 10,
    arbitrary: record({ ...common, do: constantFrom('create', 'create', 'update', 'patch', 'delete'), object }),
  },
  {
    weight: 1,
    arbitrary: record({
      ...common,
      do: one('watch'),
      from: constantFrom('any', 'newest', 'seen'),
      version,
      reader: constantFrom('quick', 'quick', 'slow', 'dead'),
    }),
  },
) as Arbitrary<Step>

const disturbance = record({
  afterMs: constantFrom(50, 200, 500),
  fault: constantFrom(...FAULTS, 'freeze', 'lag', 'compact'),
  replica: nat(99),
  ms: constantFrom(20, 100, 500),
})

/** Generates the plans of `rounds` rounds from a seed. */
export function plansOf(seed: number, rounds: number, steps: number): Plan[] {
  const exactly = (length: number): object => ({ minLength: length, maxLength: length, size: 'max' })
  return sample(
    record({
      clients: array(array(step, exactly(steps)), exactly(10)),
      disturbances: array(disturbance, exactly(Math.ceil(steps / 10))),
      restore: constantFrom(false, false, true),
    }),
    { seed, numRuns: rounds },
  )
}
