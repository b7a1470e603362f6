import { type Clock, startTimer } from './clock.ts'

const STEP_MS = 1000

/**
 * Starts a timeout for a peer's reply. Time during which the event loop is blocked should not count, because the reply
 * cannot be read then. The timeout is therefore a chain of one-second timers, so even a long stall costs only one
 * second.
 *
 * @param start creates each timer. Pass `startWatchdog` if the timeout must not keep the process alive
 * @returns a function that cancels the timeout
 */
export function startReplyTimer(
  clock: Clock,
  onTimeout: () => void,
  timeoutMs: number,
  start: typeof startTimer = startTimer,
): () => void {
  let cancel: () => void
  const step = (remainingMs: number): void => {
    cancel = start(
      clock,
      remainingMs > STEP_MS ? () => step(remainingMs - STEP_MS) : onTimeout,
      Math.min(remainingMs, STEP_MS),
    )
  }
  step(timeoutMs)
  return () => cancel()
}
