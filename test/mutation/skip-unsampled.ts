// A Stryker plugin that skips mutants outside the sample. Stryker selects by source range, so it would also run the
// mutants nested in a sampled mutant.
import { describeMutant, withOneBasedLocation, type Mutant } from './sample.ts'

const sample = new Set(process.env['FRESHREAD_MUTATION_SAMPLE']?.split('\n'))

function checkOne(mutant: Mutant): object {
  const isSampled = sample.has(describeMutant(withOneBasedLocation(mutant)))
  return isSampled ? { status: 'passed' } : { status: 'compileError', reason: 'Not in the sample' }
}

const checker = {
  init: async (): Promise<void> => {},
  check: async (mutants: readonly (Mutant & { readonly id: string })[]): Promise<object> =>
    Object.fromEntries(mutants.map((mutant) => [mutant.id, checkOne(mutant)])),
}

export const strykerPlugins: readonly object[] = [{ kind: 'Checker', name: 'skip-unsampled', factory: () => checker }]
