import { type Clock, nextTask, realClock } from '../../lib/clock.ts'

/**
 * How many event loop turns it takes to notice a closed connection. The first turn may not poll for I/O. The second
 * reads the peer's last bytes, and the third reads its FIN.
 */
const TURNS = 3

/** A clock that follows real time even under an application's fake timers, as Node's socket timeouts do. */
export const networkClock: Clock = { ...realClock, monotonic: () => process.uptime() * 1000 }

/** Resolves when Node has processed the network events that arrived while the event loop was busy, as in `execSync`. */
export function pollNetwork(): Promise<void> {
  return new Promise((resolve) => {
    const wait = (turns: number): void => (turns === 0 ? resolve() : nextTask(() => wait(turns - 1)))
    wait(TURNS)
  })
}
