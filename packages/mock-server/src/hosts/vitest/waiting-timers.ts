import { vi, type TestContext } from 'vitest'
import { serverBehind, type KubeServer } from '../../server/kube-server.ts'

const EFFECT = 'Retries, lag and latency last until the test advances the time'

/** Returns the hint to print if the test times out, or undefined if no fake timer is pending. */
export function waitingTimerHint(server: KubeServer | undefined): string | undefined {
  if (vi.isFakeTimers() && vi.getTimerCount() > 0) {
    return `Fake timers are on, and a timer is waiting. ${EFFECT}. To let it run, use vi.useFakeTimers({ shouldAdvanceTime: true }).`
  }
  const clock = server && serverBehind(server)?.clock
  if (clock && 'pendingTimers' in clock && clock.pendingTimers !== 0) {
    return `The server has a FakeClock, and a timer is waiting. ${EFFECT}: await clock.step(ms).`
  }
  return undefined
}

export function hasTimedOut({ result }: TestContext['task']): boolean {
  return result?.errors?.some(({ message }) => /timed out/i.test(message)) ?? false
}
