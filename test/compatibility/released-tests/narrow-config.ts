// Runs in the temporary project.
import type { TestProjectInlineConfiguration, ViteUserConfig } from 'vitest/config'
import type { SkippedTest } from './selection.ts'

export interface TestFiles {
  readonly excluded: readonly string[]
  /**
   * Files that each get a process, and Vite's module runner. A file with skipped tests imports missing names, which only
   * that runner tolerates.
   */
  readonly partial: readonly string[]
  readonly skippedTests: readonly SkippedTest[]
}

/** Narrows a release's own vitest configuration, which knows the files that may share a process. */
export function narrowConfig(config: ViteUserConfig, { excluded, partial, skippedTests }: TestFiles): ViteUserConfig {
  const projects = (config.test!.projects as TestProjectInlineConfiguration[]).map((project) => ({
    ...project,
    test: { ...project.test, exclude: [...(project.test?.exclude ?? ['**/node_modules/**']), ...excluded, ...partial] },
  }))
  const test = { name: 'partial', include: [...partial], setupFiles: ['./skip-tests.ts'], provide: { skippedTests } }
  return {
    ...config,
    test: {
      ...config.test,
      projects: [...projects, { extends: true, test }],
      reporters: ['minimal'],
      testTimeout: 60_000,
      hookTimeout: 60_000,
    },
  }
}
