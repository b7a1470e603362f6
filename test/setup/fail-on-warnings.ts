import { afterAll, aroundEach } from 'vitest'
import { checkWarnings, clearWarnings, recordWarnings } from './warnings.ts'

const stopRecording = recordWarnings()
/** After a failure, the next test discards earlier warnings, because onTestFailed callbacks log after our check. */
let hasLastTestFailed = false

// Unlike afterEach, this also covers onTestFinished callbacks.
aroundEach(async (runTest, { task }) => {
  if (hasLastTestFailed) clearWarnings()
  const { warn, error } = console
  await runTest()
  hasLastTestFailed = true
  if (task.result?.state === 'fail') return
  // Restore the console, because a leftover spy would hide the warnings of later tests.
  Object.assign(console, { warn, error })
  checkWarnings()
  hasLastTestFailed = false
})

afterAll(() => {
  stopRecording()
  if (hasLastTestFailed) clearWarnings()
  checkWarnings()
})
