// A set-up file of the temporary project.
import { beforeEach } from 'vitest'
import { skippedTests } from './selection.ts'

beforeEach(({ task, skip }) => {
  for (const { file, title, reason } of skippedTests) {
    if (task.file.name === file && task.fullTestName.includes(title)) skip(reason)
  }
})
