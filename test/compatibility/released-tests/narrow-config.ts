// This file is copied into the temporary project in which a release's tests run.
import type { TestProjectInlineConfiguration, ViteUserConfig } from 'vitest/config'
import type { SkippedTest } from './selection.ts'

export interface TestFiles {
  readonly excluded: readonly string[]
  /**
   * Test files that each run in their own process, with Vite's module runner. A file with skipped tests imports names
   * that the tarballs do not export, and only that runner tolerates such imports.
   */
  readonly partial: readonly string[]
  readonly skippedTests: readonly SkippedTest[]
}

/**
 * Restricts a release's vitest configuration to the selected files, keeping its choice of which files share a process.
 */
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
