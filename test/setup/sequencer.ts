import { BaseSequencer, type TestSpecification } from 'vitest/node'

const SLOWEST = /\/(sessions|kubectl|conformance|stress|versions|page|behaviours|readme)\.test\.ts$/

/** Starts the slowest files first. vitest orders by file size, so these short files would end the run on one core. */
export class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (SLOWEST.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}
