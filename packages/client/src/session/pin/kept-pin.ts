// A read need not include writes that finish after it began. If each retry asked for the session's newest write, a
// lagging cache would never catch up with a busy session. A read therefore keeps the pin that got a 504.
//
// The tracker is still asked before each attempt, and its version is only lowered. A delete, a rewind or the end of
// `pinWindowMs` therefore makes the read consistent, as it does without a kept pin.
import { lastSequence } from '../../lib/sequence.ts'
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import type { Address } from '../tracker/scope-tree.ts'
import type { ReadRequirement, VersionTracker } from '../tracker/version-tracker.ts'
import type { Plan } from './read-planner.ts'

export class KeptPin {
  /** The pin that got a 504, or a newer one that another caller of the shared request needs. */
  version: string | undefined
  readonly #address: Address
  readonly #tracker: VersionTracker
  readonly #startTick = lastSequence()

  constructor(address: Address, tracker: VersionTracker) {
    this.#address = address
    this.#tracker = tracker
  }

  /** The tracker's requirement, lowered to the kept version. */
  get required(): ReadRequirement {
    const required = this.#tracker.requiredFreshness(this.#address)
    const isRaised = required.kind === 'at-least' && isOlder(this.version, required.version)
    return isRaised ? { ...required, version: this.version! } : required
  }

  /**
   * Whether a list at the kept version could arrive after a newer list from etcd. A page that shows its last response
   * would then go back in time.
   */
  get isOvertaken(): boolean {
    if (!this.version) return false
    const { pin, consistentListTick } = this.#tracker.scopes.resolve(this.#address).resource
    return isOlder(this.version, pin) && consistentListTick > this.#startTick
  }

  /** Raises or removes the kept version for a caller that joins the request, and would otherwise have sent `plan`. */
  include({ resourceVersion }: Plan): void {
    this.version &&= resourceVersion && newerOf(this.version, resourceVersion)
  }
}
