// Generates overlapping writes to a few Deployments and a Lease, and the faults that they meet.
import * as fc from 'fast-check'
import { sample } from '../../support/sample.ts'

export const DEPLOYMENTS = ['a', 'b', 'c'] as const
/** The name of the Lease. Its writes are ordered too, but are exempt from `maxConcurrentWrites`. */
export const LEASE = 'lease'
const VERBS = ['create', 'delete', 'apply', 'update', 'patch', 'status', 'scale'] as const
const WRITES = 40
/** Longer than a session waits. */
export const LONG_OUTAGE_MS = 70_000

export interface Write {
  readonly verb: (typeof VERBS)[number] | 'apply of a status'
  readonly name: string
  /** The time since the previous call. With 0, both start in the same tick. */
  readonly pauseMs: number
  readonly abortAfterMs: number | undefined
}

export interface Fault {
  readonly kind: 'throttling' | 'outage'
  readonly fromMs: number
  readonly durationMs: number
}

export interface Program {
  readonly writes: readonly Write[]
  readonly faults: readonly Fault[]
  /** Requests cycle through these one-way latencies, so a later one can overtake an earlier one. */
  readonly latenciesMs: readonly number[]
  readonly retryAfterSeconds: number
  readonly maxConcurrentWrites: number | undefined
}

const { array, constant, constantFrom, nat, record } = fc

const write: fc.Arbitrary<Write> = record({
  verb: constantFrom(...VERBS),
  name: constantFrom(...DEPLOYMENTS, LEASE),
  pauseMs: constantFrom(0, 0, 20, 300, 900),
  abortAfterMs: fc.oneof({ weight: 5, arbitrary: constant(undefined) }, constantFrom(0, 30, 500, 2000)),
}).map((each) => {
  // A Lease has no subresources, and refuses an update without a resourceVersion.
  const isUnsupported = ['status', 'scale', 'update'].includes(each.verb)
  return each.name === LEASE && isUnsupported ? { ...each, verb: 'patch' } : each
})

const fault = (kind: Fault['kind'], ...durationsMs: number[]): fc.Arbitrary<Fault> =>
  record({ kind: constant(kind), fromMs: nat(8000), durationMs: constantFrom(...durationsMs) })

/** Odd seeds have an outage. Seeds 2, 3, 6, 7 and so on have a write limit. */
export function programOf(seed: number): Program {
  const throttling = fault('throttling', 400, 1500, 4000)
  const outages = seed % 2 === 1 ? [fault('outage', 500, 3000, 20_000, LONG_OUTAGE_MS)] : []
  const programs = record({
    writes: array(write, { minLength: WRITES, maxLength: WRITES }),
    faults: fc.tuple(throttling, throttling, ...outages),
    latenciesMs: array(constantFrom(1, 10, 60, 200), { minLength: 7, maxLength: 7 }),
    retryAfterSeconds: constantFrom(1, 2, 4),
    maxConcurrentWrites: seed % 4 >= 2 ? constantFrom(1, 2, DEPLOYMENTS.length) : constant(undefined),
  })
  return sample(programs, { seed, numRuns: 1, unbiased: true })[0]!
}

/** Replaces the Deployments' patches with applies of only a status, before which a resource client reads the object. */
export function withStatusApplies(program: Program): Program {
  const replace = (each: Write): Write =>
    each.verb === 'patch' && each.name !== LEASE ? { ...each, verb: 'apply of a status' } : each
  return { ...program, writes: program.writes.map(replace) }
}
