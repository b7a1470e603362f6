import { configureGlobal } from 'fast-check'
import { beforeEach } from 'vitest'

const seed = Number(process.env['FRESHREAD_SEED'] ?? 1)
if (!Number.isInteger(seed)) throw new TypeError(`FRESHREAD_SEED must be an integer: ${process.env['FRESHREAD_SEED']}`)

// Set the seed now too, because some files generate samples before their first test.
configureGlobal({ seed })

// Make fast-check time out before vitest does, because only fast-check reports the input on which a property hangs.
beforeEach(({ task: { timeout } }) => {
  const limits = timeout > 0 ? { timeout: timeout * 0.5, interruptAfterTimeLimit: timeout * 0.9 } : {}
  configureGlobal({ seed, markInterruptAsFailure: true, ...limits })
})
