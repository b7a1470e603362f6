/**
 * The finalizer that blocks deletion until the garbage collector has removed the owner references from the object's
 * dependents.
 */
export const ORPHAN = 'orphan'
/** The finalizer that blocks deletion until the garbage collector has deleted the object's dependents. */
export const FOREGROUND = 'foregroundDeletion'

/** The finalizers that need no domain prefix (`pkg/apis/core/helper: IsStandardFinalizerName`). */
export const STANDARD_FINALIZERS: ReadonlySet<string> = new Set(['kubernetes', ORPHAN, FOREGROUND])
