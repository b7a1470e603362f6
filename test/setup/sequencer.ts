import { BaseSequencer, type TestSpecification } from 'vitest/node'

const SLOWEST =
  /\/(sessions|kubectl|conformance|stress|versions|page|session-matrix\.real\.slow|samples\.slow)\.test\.ts$/

/**
 * Starts the slowest test files first. They are small, and vitest starts large files first, so they would otherwise run
 * last while the other cores are idle.
 */
export class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (SLOWEST.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}
