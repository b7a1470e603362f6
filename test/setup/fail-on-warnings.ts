import { afterAll, aroundEach } from 'vitest'
import { checkWarnings, clearWarnings, recordWarnings } from './warnings.ts'

const stopRecording = recordWarnings()
/** The failure callbacks of a test run after this file's hook. Their output must not fail the next test. */
let hasLastTestFailed = false

// Unlike afterEach, this also covers onTestFinished callbacks.
aroundEach(async (runTest, { task }) => {
  if (hasLastTestFailed) clearWarnings()
  const { warn, error } = console
  await runTest()
  hasLastTestFailed = true
  if (task.result?.state === 'fail') return
  // A spy that is never restored would hide the warnings of later tests.
  Object.assign(console, { warn, error })
  checkWarnings()
  hasLastTestFailed = false
})

afterAll(() => {
  stopRecording()
  if (hasLastTestFailed) clearWarnings()
  checkWarnings()
})
