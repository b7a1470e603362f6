import { configureGlobal } from 'fast-check'
import { beforeEach } from 'vitest'

const seed = Number(process.env['FRESHREAD_SEED'] ?? 1)
if (!Number.isInteger(seed)) throw new TypeError(`FRESHREAD_SEED must be an integer: ${process.env['FRESHREAD_SEED']}`)

// Some files draw samples before their first test.
configureGlobal({ seed })

// These limits expire before the test's own timeout, which would not report the input of a property that hangs.
beforeEach(({ task: { timeout } }) => {
  const limits = timeout > 0 ? { timeout: timeout * 0.5, interruptAfterTimeLimit: timeout * 0.9 } : {}
  configureGlobal({ seed, markInterruptAsFailure: true, ...limits })
})
