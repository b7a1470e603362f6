/**
 * A query parameter that marks a read as optional: the read only adds detail to an error or a warning. The API server
 * ignores the parameter. It shows the mock server's `rbacRules`, and anyone who reads an audit log, that the program
 * works without this permission.
 */
export const OPTIONAL_READ = { freshread: 'optional' } as const

/**
 * An `Accept` header that marks a read as optional. It leaves the URL unchanged for test stubs, and needs no CORS
 * preflight.
 *
 * The mock server's `failNext` skips such a read. Unlike with {@link OPTIONAL_READ}, `rbacRules` still includes the
 * read's permission.
 */
export const OPTIONAL_ACCEPT = 'application/json;freshread=optional'

/**
 * A query parameter that exempts a request from the mock server's schedules and faults. A schedule that was stored
 * before the client sent this request then still replays the same way.
 */
export const PROBE = { freshread: 'probe' } as const

/** Adds {@link PROBE} to a path, for a request whose query already has {@link OPTIONAL_READ}. */
export function asProbe(path: string): string {
  return `${path}?${new URLSearchParams(PROBE)}`
}
