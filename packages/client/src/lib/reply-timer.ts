import { type Clock, startTimer } from './clock.ts'

const STEP_MS = 1000

/**
 * Starts a timeout for a peer's reply. A blocked event loop cannot read the reply, and should not cause a timeout. The
 * timer therefore counts in one-second steps, and a block of any length uses up only one step.
 *
 * @returns a function that cancels the timeout
 */
export function startReplyTimer(clock: Clock, onTimeout: () => void, timeoutMs: number): () => void {
  let cancel: () => void
  const step = (remainingMs: number): void => {
    cancel = startTimer(
      clock,
      remainingMs > STEP_MS ? () => step(remainingMs - STEP_MS) : onTimeout,
      Math.min(remainingMs, STEP_MS),
    )
  }
  step(timeoutMs)
  return () => cancel()
}
