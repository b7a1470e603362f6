import { startWatchdog } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { TrackedObject } from './tracked-object.ts'

/** The time that a controller has to replace the object, as a StatefulSet replaces its pods. */
const REPLACEMENT_MS = 10_000

/** Warns once if an object that a wait has seen stays deleted. Call the returned function with each state. */
export function monitorAbsence<T extends KubeObject>(wait: TrackedObject<T>): (object: T | undefined) => void {
  const { session } = wait.resource.client
  let state: 'unseen' | 'present' | 'deleted' | 'done' = 'unseen'
  let cancelTimer: (() => void) | undefined
  const enter = (next: typeof state): void => {
    cancelTimer?.()
    state = next
  }
  const warn = (): void => {
    enter('done')
    const message =
      `FreshRead: ${wait.diagnosis.subject} was deleted ten seconds ago, and waitForCondition keeps waiting for ` +
      'a new object of that name, until its "timeoutMs" or signal ends the wait'
    logWarning(session, 'wait', message)
  }
  onAbort(wait.ended, () => enter('done'))
  return (object) => {
    if (object && state !== 'done') enter('present')
    if (object || state !== 'present') return
    enter('deleted')
    // `explore()` does not number a watchdog, so saved schedules stay valid.
    cancelTimer = startWatchdog(session.options.clock, warn, REPLACEMENT_MS)
  }
}
