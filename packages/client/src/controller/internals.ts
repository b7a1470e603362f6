import { foreignError } from '../lib/across-copies.ts'
import { sharedState } from '../lib/shared-state.ts'
import type { WarningSession } from '../lib/warnings.ts'

/** The private state of a controller that an integration needs. */
export interface ControllerInternals {
  readonly session: WarningSession
  /** Whether the last run has ended, or is ending. It is false before the first run. */
  hasStopped(): boolean
}

/** The internals of each controller from this build of the package. */
export function controllerInternals(): WeakMap<object, ControllerInternals> {
  return sharedState('controllerInternals', () => new WeakMap<object, ControllerInternals>())
}

/** @throws TypeError unless `controller` is a `Controller` of this build */
export function internalsOfController(controller: object): ControllerInternals {
  const found = controllerInternals().get(controller)
  if (found) return found
  throw foreignError('a Controller', controller)
}
