import { globSync } from 'node:fs'
import { matchesGlob } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import config from '../../vitest.config.ts'

const UNIT_TEST = /\/src\/(session|retry|cache|controller|node|api|adapters|cacher|delegator)\//
const TESTS = [
  'packages/{client,core}/{src,test}/**/*.test.ts',
  'test/consistency/{cache,sessions,operator}/**/*.test.ts',
]
/** These test the checkers by breaking the client, so their failure would not show that a mutant is wrong. */
const SELF_TESTS = ['test/consistency/*/without*.test.ts']
const selected = globSync(process.env['FRESHREAD_MUTATION_TESTS'] ?? TESTS, { exclude: SELF_TESTS })

/** A mutant's run ends at the first failure, so the slow suites run only for mutants that the unit tests miss. */
class UnitTestsFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }: TestSpecification): number =>
      project.config.isolate ? 3 : UNIT_TEST.test(moduleId) ? 0 : moduleId.includes('/consistency/') ? 2 : 1
    return files.toSorted((a, b) => rank(a) - rank(b))
  }
}

// Files share a process as they do in `pnpm test`. Each mutant gets new processes.
const projects = (config.test!.projects as TestProjectInlineConfiguration[]).map((project) => ({
  ...project,
  test: {
    ...project.test,
    include: selected.filter((file) => project.test!.include!.some((glob) => matchesGlob(file, glob))),
  },
}))

export default defineConfig({
  ...config,
  test: { ...config.test, projects, sequence: { sequencer: UnitTestsFirstSequencer } },
})
