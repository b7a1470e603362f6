// Query parameters that mark the reads which the client sends by itself. The API server ignores them, and its audit log
// shows them. The mock server's schedules never number a marked read, and its `failNext` skips one. An optional
// read never counts as stale there. A read marked `replica` gets no injected fault, and the journal omits it.
// Discovery, the list that checks a silent watch and the reads of `freshread-probe` have no mark.

/** Marks a read that needs its permission, such as a check before the client goes on. */
export const PROBE = { freshread: 'probe' } as const

/** Marks a read that the client can do without, such as one that adds detail to a message. The mock server's `rbacRules` omits its permission. */
export const OPTIONAL_READ = { freshread: 'optional' } as const
