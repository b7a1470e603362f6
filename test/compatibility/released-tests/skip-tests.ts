// A vitest set-up file for the temporary project. It skips the tests that selection.ts lists in `skippedTests`.
import { beforeEach, inject } from 'vitest'
import type { SkippedTest } from './selection.ts'

declare module 'vitest' {
  interface ProvidedContext {
    skippedTests: readonly SkippedTest[]
  }
}

beforeEach(({ task, skip }) => {
  for (const [file, title, reason] of inject('skippedTests')) {
    if (task.file.name === file && task.fullTestName.includes(title)) skip(reason)
  }
})
