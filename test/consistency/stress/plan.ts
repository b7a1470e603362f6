import { array, constantFrom, nat, oneof, record, sample, type Arbitrary } from 'fast-check'
import { type Fault, FAULTS } from './cluster.ts'

/** Which version a read asks for: none, any, one that was seen, or exactly that. */
export type Asks = 'newest' | 'any' | 'not older' | 'exact'

/** What one client does next. `object`, `replica`: any number, taken modulo how many there are. `version`: one that was seen, 0 for the newest. */
export type Step = { readonly replica: number; readonly pauseMs: number } & (
  | { readonly do: 'get'; readonly object: number; readonly asks: Exclude<Asks, 'exact'>; readonly version: number }
  | { readonly do: 'list'; readonly asks: Asks; readonly version: number; readonly limit: number }
  | { readonly do: 'create' | 'update' | 'patch' | 'delete'; readonly object: number }
  | {
      readonly do: 'watch'
      /** From the state at any version, from the newest state, or from a version that was seen. */
      readonly from: 'any' | 'newest' | 'seen'
      readonly version: number
      /** A slow reader rests after each piece; a dead one reads nothing until the round is over. */
      readonly reader: 'quick' | 'slow' | 'dead'
    }
)

/** What happens to the cluster next, and how long after the last. */
export interface Disturbance {
  readonly afterMs: number
  readonly fault: Fault | 'compact'
  readonly replica: number
  readonly ms: number
}

/** What happens between two moments at which all is well. */
export interface Plan {
  readonly clients: readonly (readonly Step[])[]
  readonly disturbances: readonly Disturbance[]
  /** A backup from before is restored first. */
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
      asks: constantFrom('newest', 'newest', 'any', 'not older', 'not older'),
      version,
    }),
  },
  {
    weight: 5,
    arbitrary: record({
      ...common,
      do: one('list'),
      asks: constantFrom('newest', 'any', 'not older', 'exact'),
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

/** The rounds that a seed stands for. */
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
