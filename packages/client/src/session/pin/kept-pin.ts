// A read need not include writes that finish after it began. If each retry asked for the session's newest write, a
// lagging cache would never catch up with a busy session. A read therefore keeps the pin that got a 504.
//
// The kept pin spares a read its consistent attempt, which would include other clients' earlier writes. So that
// the read does not lose those, its pin still rises as far as the session's next write.
//
// The tracker is still asked before each attempt, and its version is only lowered. A delete, a rewind or the end of
// `pinWindowMs` therefore makes the read consistent, as it does without a kept pin.
import { lastSequence } from '../../lib/sequence.ts'
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import type { Address, ReadStart } from '../tracker/scope-tree.ts'
import type { ReadRequirement, VersionTracker } from '../tracker/version-tracker.ts'
import type { Plan } from './read-planner.ts'

export interface KeptPinInput {
  readonly address: Address
  readonly tracker: VersionTracker
}

export class KeptPin {
  /** The pin that got a 504, or a newer one that another caller of the shared request needs. */
  version: string | undefined
  readonly #read: KeptPinInput
  readonly #startTick = lastSequence()
  /** The start of the latest call that shares the request. */
  readonly #start: ReadStart = { tick: this.#startTick }
  #pinnedReads: Set<ReadStart> | undefined

  constructor(read: KeptPinInput) {
    this.#read = read
  }

  /** Lowers the tracker's requirement to `sufficientVersion`. Returns `undefined` unless that is older. */
  lower(required: ReadRequirement): ReadRequirement | undefined {
    const version = this.sufficientVersion
    const isRaised = required.kind === 'at-least' && isOlder(version, required.version)
    return isRaised ? { ...required, version: version! } : undefined
  }

  /**
   * A version that includes the kept pin, and every client's writes from before the read. It is unknown until the pin
   * has got a 504 and the session has written again.
   */
  get sufficientVersion(): string | undefined {
    return this.version && this.#start.version && newerOf(this.version, this.#start.version)
  }

  /**
   * Whether a list at the kept version could arrive after a newer list from etcd. A page that shows its last response
   * would then go back in time.
   */
  get isOvertaken(): boolean {
    if (!this.sufficientVersion) return false
    const { pin, consistentListTick } = this.#read.tracker.scopes.resolve(this.#read.address).resource
    return isOlder(this.version, pin) && consistentListTick > this.#startTick
  }

  /** Lets the tracker report the session's next write, until `close()` is called. */
  open(): void {
    this.#pinnedReads ??= this.#read.tracker.scopes.resolve(this.#read.address).resource.pinnedReads.add(this.#start)
  }

  /** After this, the pin is never lowered again. */
  close(): void {
    this.#start.version = undefined
    this.#pinnedReads?.delete(this.#start)
  }

  /** Raises or removes the kept version for a caller that joins the request, and would otherwise have sent `plan`. */
  include({ resourceVersion }: Plan): void {
    this.version &&= resourceVersion && newerOf(this.version, resourceVersion)
    this.#start.tick = lastSequence()
    this.#start.version = undefined
  }
}
