import type { ChangedState, Fact, ObjectState } from '../../facts/facts.ts'
import type { Selector } from './selector.ts'

/** Records that an object has left a selection. It was either deleted, or no longer matches the selector. */
export interface Departure {
  /** The object changed at this fact's version, or earlier. */
  readonly fact: Fact<ChangedState>
  /** The object's last known state while it matched the selector. */
  readonly seen: ObjectState
  readonly selector: Selector
}
