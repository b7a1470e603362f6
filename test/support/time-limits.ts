// A time limit only ends a hang. Keep each at least twenty times the longest quick test or wait on an idle machine.

/** The limit of a test or a hook. */
export const TEST_TIMEOUT_MS: number = 180_000

/** The limit of `expect.poll`. Pass it to `vi.waitFor` and `vi.waitUntil`, whose default of 1 s is not configurable. */
export const WAIT_TIMEOUT_MS: number = 60_000
