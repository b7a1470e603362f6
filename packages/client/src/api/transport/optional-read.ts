/**
 * The query of a read that only adds detail to an error or a warning. The API server ignores it. It shows the mock server's
 * `rbacRules`, and the readers of an audit log, that the program works without the permission.
 */
export const OPTIONAL_READ = { freshread: 'optional' } as const
