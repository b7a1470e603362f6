import { configureGlobal } from 'fast-check'
import { beforeEach } from 'vitest'
import { setTestTimeout } from './property-limits.ts'

const seed = Number(process.env['FRESHREAD_SEED'] ?? 1)
if (!Number.isInteger(seed)) throw new TypeError(`FRESHREAD_SEED must be an integer: ${process.env['FRESHREAD_SEED']}`)

configureGlobal({ seed })

// Forget the last test of the previous file.
setTestTimeout(0)
beforeEach(({ task }) => setTestTimeout(task.timeout))
