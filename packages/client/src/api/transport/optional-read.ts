/**
 * The query that marks a read as optional, because it only adds detail to an error or a warning. The API server ignores
 * it. The mock server's `rbacRules` and readers of an audit log can see that the program needs no permission for the
 * read.
 */
export const OPTIONAL_READ = { freshread: 'optional' } as const

/**
 * An `Accept` header that marks a read as optional without changing the URL that stubs expect. It needs no CORS
 * preflight. The mock server's `failNext` skips the read, as with {@link OPTIONAL_READ}, but `rbacRules` grants its
 * permission.
 */
export const OPTIONAL_ACCEPT = 'application/json;freshread=optional'

/**
 * The query that hides a request from the mock server's schedules and faults, so that stored schedules keep their
 * meaning.
 */
export const PROBE = { freshread: 'probe' } as const

/** Adds {@link PROBE} to a path, for a request whose query already has {@link OPTIONAL_READ}. */
export function asProbe(path: string): string {
  return `${path}?${new URLSearchParams(PROBE)}`
}
