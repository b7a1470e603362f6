// A time limit only ends a hang. Each is at least twenty times what the slowest quick test needs on an idle machine.

/** The limit of a test or a hook. */
export const TEST_TIMEOUT_MS: number = 180_000

/** The limit of `expect.poll`. Pass it to `vi.waitFor` and `vi.waitUntil`, whose default of 1 s is not configurable. */
export const WAIT_TIMEOUT_MS: number = 60_000
