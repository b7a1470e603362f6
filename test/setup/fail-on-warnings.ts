import { afterAll, aroundEach } from 'vitest'
import { allowWarning, checkWarnings, clearWarnings, recordWarnings } from './warnings.ts'

/** Intended warnings that their tests do not declare yet. */
const UNDECLARED = [
  ['backs off from a failing pull', 'does not match "app:bad"'],
  ['gives programs that go on for ever', 'faults were never injected'],
  ['leaves the refusal of unhandled requests', 'without a matching request handler'],
] as const

const stopRecording = recordWarnings()
/** The failure callbacks of a test run after this file's hook. Their output must not fail the next test. */
let hasLastTestFailed = false

// Unlike afterEach, this also covers onTestFinished callbacks.
aroundEach(async (runTest, { task }) => {
  if (hasLastTestFailed) clearWarnings()
  const { warn, error } = console
  for (const [title, pattern] of UNDECLARED) if (task.name.startsWith(title)) allowWarning(pattern)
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
