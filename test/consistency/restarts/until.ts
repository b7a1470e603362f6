import { setTimeout as sleep } from 'node:timers/promises'

const LIMIT_MS = 90_000

/** Polls until `isMet` returns true. Throws after {@link LIMIT_MS}. */
export async function until(description: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = performance.now() + LIMIT_MS
  while (!(await isMet())) {
    if (performance.now() > deadline) throw new Error(`Timed out after ${LIMIT_MS} ms waiting for ${description}`)
    await sleep(100)
  }
}
