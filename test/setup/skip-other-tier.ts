import { aroundEach } from 'vitest'
import { SLOW_CASES, SLOW_MARK } from '../support/slow-cases.ts'

// After a skip in `beforeEach`, the file's `afterEach` hooks would run without their set-up.
aroundEach((runTest, { task, skip }) => {
  if (task.fullTestName.includes(SLOW_MARK) === (task.file.projectName === SLOW_CASES)) return runTest()
  // The summary reporter does not count such a test as skipped.
  Object.assign(task.meta, { runsInOtherTier: true })
  return skip()
})
