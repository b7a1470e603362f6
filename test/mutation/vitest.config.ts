import { globSync } from 'node:fs'
import { matchesGlob } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import config from '../../vitest.config.ts'

const TESTS = [
  'packages/{client,core}/{src,test}/**/*.test.ts',
  'test/consistency/{cache,sessions,operator}/**/*.test.ts',
]
/** These tests are excluded. They break the client on purpose to test the checkers, so they cannot judge a mutant. */
const SELF_TESTS = ['test/consistency/*/without*.test.ts']
const selected = globSync(process.env['FRESHREAD_MUTATION_TESTS'] ?? TESTS, { exclude: SELF_TESTS })

/** Runs the tests nearest to the mutated file first, because a mutant's run ends at the first failure. */
class NearestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const mutated = process.env['FRESHREAD_MUTATED_FILE'] ?? ''
    const nearness = ({ moduleId }: TestSpecification): number => commonPrefixLength(moduleId, mutated)
    return files.toSorted((a, b) => nearness(b) - nearness(a))
  }
}

function commonPrefixLength(a: string, b: string): number {
  let length = 0
  while (length < a.length && a[length] === b[length]) length++
  return length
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
  test: { ...config.test, projects, sequence: { sequencer: NearestFirstSequencer } },
})
