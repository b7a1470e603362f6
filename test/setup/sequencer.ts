import { BaseSequencer, type TestSpecification } from 'vitest/node'

const SLOWEST = /\/(sessions|kubectl)\/\1\.test\.ts$/

/** Starts the slowest files first. vitest orders by file size, so these short files would end the run on one core. */
export class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }: TestSpecification): number =>
      SLOWEST.test(moduleId) ? 0 : project.name === 'native' ? 1 : 2
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}
