import type { ChangedState, Fact, ObjectState } from '../../session/tracker/facts.ts'
import type { Selector } from './selector.ts'

/** An object that this process had seen in a selection is missing from it. It may be deleted, or in another one. */
export interface Departure {
  /** The object changed at this fact's version, or earlier. */
  readonly fact: Fact<ChangedState>
  /** Its last known state in the selection. */
  readonly seen: ObjectState
  readonly selector: Selector
}
