import { type Clock, startTimer } from './clock.ts'

const STEP_MS = 1000

/**
 * Starts a timeout for a peer's reply. It counts in one-second steps, so that a blocked event loop, which cannot read
 * the reply, uses up only one step.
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
