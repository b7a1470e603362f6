/**
 * The query of a read that only adds detail to an error or a warning. The API server ignores it. It shows the mock server's
 * `rbacRules`, and the readers of an audit log, that the program works without the permission.
 */
export const OPTIONAL_READ = { freshread: 'optional' } as const

/**
 * Marks such a read in its `Accept` header, so that its URL stays as stubs expect it. The header needs no CORS preflight.
 * `failNext` skips both kinds, but `rbacRules` grants the permission for this one.
 */
export const OPTIONAL_ACCEPT = 'application/json;freshread=optional'

/** The query of a check that the mock server's schedules and faults do not count, so that stored schedules keep their meaning. */
export const PROBE = { freshread: 'probe' } as const

/** Adds {@link PROBE} to a path, for a request whose query already has {@link OPTIONAL_READ}. */
export function asProbe(path: string): string {
  return `${path}?${new URLSearchParams(PROBE)}`
}
