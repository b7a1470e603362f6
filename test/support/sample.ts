import { type Arbitrary, assert, property, unbiased } from 'fast-check'

export interface SampleOptions {
  /** Defaults to the seed of the test run. */
  seed?: number
  /** The number of values. */
  numRuns: number
  /** Draws uniformly, instead of favouring small and extreme values. */
  unbiased?: boolean
}

/**
 * Returns the same values as fast-check's `sample`, but synchronously, so that the checkers' scripts remain plain
 * functions of a seed.
 */
export function sample<T>(arbitrary: Arbitrary<T>, { unbiased: isUnbiased, ...parameters }: SampleOptions): T[] {
  const values: T[] = []
  const collect = property(arbitrary, (value) => void values.push(value))
  // `assert` runs a synchronous predicate before it returns. fast-check does not promise that, so check the count.
  void assert(collect, { ...parameters, noGlobalPlugins: true, plugins: isUnbiased ? [unbiased()] : [] })
  if (values.length !== parameters.numRuns) {
    throw new Error(`fast-check generated ${values.length} of ${parameters.numRuns} values synchronously`)
  }
  return values
}
