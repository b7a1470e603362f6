import { setTimeout as sleep } from 'node:timers/promises'

const WAIT_MS = 120_000

/** Polls until `find` returns a truthy value, and throws after two minutes. */
export async function waitFor<T>(what: string, find: () => T | Promise<T>): Promise<NonNullable<T>> {
  for (const deadline = Date.now() + WAIT_MS; Date.now() < deadline; await sleep(250)) {
    const found = await find()
    if (found) return found
  }
  throw new Error(`${what} took over ${WAIT_MS} ms`)
}
