// Measures a leader's term, including time that the machine sleeps. The monotonic clock can stop during sleep, and NTP
// or a test can change the wall clock. The system's uptime includes sleep and ignores such changes.
import type { Clock } from '../../lib/clock.ts'
import { instantNow } from '../../lib/instant.ts'
import { nodeModule } from '../../lib/platform.ts'

/** Some systems report their uptime in whole seconds. */
const UPTIME_RESOLUTION_MS = 1000

/** Returns the milliseconds since the stopwatch was started. */
export type Stopwatch = () => number

/** Measures monotonic time, plus any sleep that both the wall clock and the system's uptime show. */
export function startStopwatch(clock: Clock): Stopwatch {
  const start = instantNow(clock)
  const startUptime = uptimeMs()
  return () => {
    const now = instantNow(clock)
    const awakeMs = now.monotonic - start.monotonic
    const wallMs = now.wall - start.wall
    if (startUptime === undefined || wallMs - awakeMs <= UPTIME_RESOLUTION_MS) return awakeMs
    return Math.max(awakeMs, Math.min(wallMs, (uptimeMs() ?? startUptime) - startUptime))
  }
}

function uptimeMs(): number | undefined {
  // Skip the uptime in Deno, which would prompt the user for a permission.
  const os = 'Deno' in globalThis ? undefined : nodeModule<{ uptime(): number }>('node:os')
  try {
    return os && os.uptime() * 1000
  } catch {
    // A sandbox may deny the system call. The stopwatch then uses only the monotonic clock.
    return undefined
  }
}
