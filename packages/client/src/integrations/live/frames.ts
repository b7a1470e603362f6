import { type Clock, startTimer } from '../../lib/clock.ts'

/** The length of a frame where there is no `requestAnimationFrame`. */
const FRAME_MS = 16
/**
 * The fallback delay for a hidden tab, which gets no animation frames but may show live data in its title or
 * notifications.
 */
const HIDDEN_TAB_MS = 1000

interface AnimationFrames {
  requestAnimationFrame?(callback: () => void): number
  cancelAnimationFrame?(handle: number): void
}

interface Frame {
  readonly listeners: Set<() => void>
  readonly cancel: () => void
}

/** The pending frame of each clock. Its listeners run in one callback, so that a framework batches their renders. */
const nextFrames = new WeakMap<Clock, Frame>()

/** Subscribes to a store, and calls `listener` at most once per frame. Unsubscribing leaves no timer behind. */
export function subscribePerFrame(
  clock: Clock,
  store: { subscribe(listener: () => void): () => void },
  listener: () => void,
): () => void {
  let frame: Frame | undefined
  const unsubscribe = store.subscribe(() => {
    frame = nextFrames.get(clock) ?? requestFrame(clock)
    frame.listeners.add(listener)
  })
  return () => {
    unsubscribe()
    if (frame?.listeners.delete(listener) && frame.listeners.size === 0) frame.cancel()
  }
}

function requestFrame(clock: Clock): Frame {
  const browser = globalThis as AnimationFrames
  const run = (): void => {
    frame.cancel()
    for (const listener of frame.listeners) listener()
    frame.listeners.clear()
  }
  const handle = browser.requestAnimationFrame?.(run)
  const cancelTimer = startTimer(clock, run, handle === undefined ? FRAME_MS : HIDDEN_TAB_MS)
  const frame: Frame = {
    listeners: new Set(),
    cancel() {
      if (nextFrames.get(clock) === frame) nextFrames.delete(clock)
      if (handle !== undefined) browser.cancelAnimationFrame?.(handle)
      cancelTimer()
    },
  }
  nextFrames.set(clock, frame)
  return frame
}
