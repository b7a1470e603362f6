/** Holds an object until the garbage collector has taken its dependents' references to it. */
export const ORPHAN = 'orphan'
/** Holds an object until the garbage collector has deleted its dependents. */
export const FOREGROUND = 'foregroundDeletion'

/** Finalizers that need no domain (`pkg/apis/core/helper: IsStandardFinalizerName`). */
export const STANDARD_FINALIZERS: ReadonlySet<string> = new Set(['kubernetes', ORPHAN, FOREGROUND])
