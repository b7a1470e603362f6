import { isInstance, markInstances } from '../../lib/across-copies.ts'
import { ownError } from '../../lib/caller-stack.ts'
import { hideFromLogs } from '../../lib/hide-from-logs.ts'
import { quoted } from '../../lib/log-text.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

export type Argument = 'original' | 'edited' | 'current'

const MAX_PATHS_IN_MESSAGE = 10

/**
 * Thrown by {@link mergeEdit} if the user's changes conflict with someone else's. `isConflict` is false for it, so
 * `retryOnConflict` does not retry it. Logging it prints neither object, because they may be Secrets.
 *
 * @example
 * ```ts
 * if (error instanceof EditConflictError) console.log(error.paths.map((path) => path.join('.')))
 * ```
 * @remarks
 * Changes conflict if both sides changed, created, renamed or replaced the same thing differently. They also conflict if
 * one side removed what the other changed, or if their orders of a list disagree.
 *
 * Saving an edit twice changes nothing. The second save can report a conflict if the server has rewritten the user's
 * value, such as `cpu: 1` to `"1"`, or has omitted a `false`.
 */
export class EditConflictError<T = KubeObject> extends Error {
  /** Also accepts instances from other copies of this package. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return isInstance(value, this, EditConflictError, 'EditConflictError')
  }

  override readonly name = 'EditConflictError'
  readonly code = 'ERR_EDIT_CONFLICT'
  /**
   * The fields in conflict, such as `['spec', 'template', 'spec', 'containers', 'web', 'image']`. A list's item appears
   * by its name. `['metadata', 'uid']` means that the object was deleted and created again.
   */
  readonly paths: readonly (readonly string[])[]
  /** The object on the server. To continue the edit, use it as the new `original`. */
  readonly current: T
  /**
   * The current object with the user's changes. Saving it overwrites the whole current value at each of `paths`. A list
   * without unique names is one value, so that can undo a change to an item that the user did not touch.
   *
   * Every member that the user did not change has its current value, so the object may not be valid yet. If a colleague
   * has removed a container, only the user's changes to it return. If both have given a volume a new source, it has both.
   *
   * Printing it drops the comments and layout of a user's YAML. To keep them, leave the text alone, and offer a button
   * that saves `mergeEdit(error.current, error.merged, current)`.
   */
  readonly merged: T

  constructor(paths: readonly (readonly string[])[], current: T, merged: T) {
    const shown = paths.slice(0, MAX_PATHS_IN_MESSAGE).map(describePath).join(', ')
    const rest = paths.length > MAX_PATHS_IN_MESSAGE ? ` and ${paths.length - MAX_PATHS_IN_MESSAGE} more` : ''
    super(`The edit conflicts with another change of ${shown}${rest}; review the current values, and save again`)
    this.paths = paths
    this.current = current
    this.merged = merged
    hideFromLogs(this, 'current')
    hideFromLogs(this, 'merged')
    markInstances(EditConflictError, 'EditConflictError')
  }
}

function describePath(path: readonly string[]): string {
  // A key can be any text, so escape and shorten it. The quotes would only clutter a list of paths.
  const text = quoted(path.join('.')).slice(1, -1)
  return text === 'metadata.uid' ? `${text} (the object was recreated)` : text
}

/** Blames the user for a fault in `edited`, and the program for one in another argument. */
export function invalidArgument(argument: Argument, problem: string): TypeError {
  if (argument !== 'edited') return invalidCall(`${argument} ${problem}`)
  return Object.assign(ownError(new TypeError(`mergeEdit: the edited object ${problem}`)), { code: 'ERR_EDIT_INVALID' })
}

/** Reports a bug in the calling program. */
export function invalidCall(problem: string): TypeError {
  return Object.assign(ownError(new TypeError(`mergeEdit: ${problem}`)), { code: 'ERR_INVALID_ARG_VALUE' })
}
