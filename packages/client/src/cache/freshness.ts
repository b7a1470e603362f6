import type { ResourceClient, Selection } from '../api/resource-client.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { UNKNOWN, nextSequence } from '../session/observations.ts'
import { listedAddress, stateAtVersion, stateOfObject } from '../session/observed-state.ts'
import type { VersionTracker } from '../session/version-tracker.ts'
import { type Access, Evidence, type Verdict } from './evidence.ts'
import { type ListWatch, PAGE_SIZE } from './list-watch.ts'
import { ObjectLookup } from './object-lookup.ts'
import { MAX_REQUIREMENTS, type Requirement } from './requirements.ts'
import { Selector } from './selector.ts'
import { type Reader, ServerReads } from './server-reads.ts'
import { SessionFeed } from './session-feed.ts'
import { type ObjectRef, type Store, type StoreEvent, objectRef } from './store.ts'
import { Waiters } from './waiters.ts'

interface FreshnessOptions<T extends KubeObject> {
  readonly resource: ResourceClient<T>
  readonly selection: Selection
  readonly listWatch: ListWatch<T>
  readonly store: Store<T>
  onRewind(): void
}

/** What one read waits for. It is fixed when the read begins, so later writes do not delay it. */
export interface Goal extends Access, Reader {
  readonly requirements: readonly Requirement[]
  /** The requirements that come from the informer's own session. They are the first of `requirements`. */
  readonly own: readonly Requirement[]
}

/** How long to wait for an event that is likely but not certain, before asking the server. */
const GRACE_MS = 100
/** No event confirms a 404, so each read checks all of them again until the next checkpoint. */
const MAX_RECHECKED = 1000

/** Waits until an informer's store reflects what a session knows. Cached reads, controllers and UIs all use it. */
export class Freshness<T extends KubeObject> {
  readonly feed: SessionFeed
  readonly evidence: Evidence
  readonly server: ServerReads<T>
  /** Notified whenever the store may have advanced, and rejected by {@link reset}. */
  readonly waiters: Waiters
  readonly #store: Store<T>
  readonly #selection: Selection
  readonly #selector: Selector

  constructor({ resource, selection, listWatch, store, onRewind }: FreshnessOptions<T>) {
    const selector = new Selector(resource.apiVersion, selection)
    const isMet = (requirement: Requirement): boolean => this.evidence.judge(requirement) === 'met'
    this.#store = store
    this.#selection = selection
    this.#selector = selector
    this.waiters = new Waiters(resource.client.session.options.clock)
    this.evidence = new Evidence(store, !selector.isEmpty)
    this.feed = new SessionFeed({ resource, selector, store, isMet, onRewind })
    this.server = new ServerReads({
      listWatch,
      lookup: new ObjectLookup(resource, selection, selector),
      feed: this.feed,
      store,
      onCheckpoint: (checkpoint) => {
        this.evidence.addCheckpoint(checkpoint)
        this.onProgress()
      },
    })
  }

  /** Ends all waits and requests. Nothing is fresh until the collection has been loaded again. */
  reset(reason: Error): void {
    this.evidence.reset()
    this.feed.reset()
    this.server.abortAll(reason)
    this.waiters.rejectAll(reason)
  }

  onLoaded(): void {
    const subject = listedAddress(this.feed.address(), this.#selection.fieldSelector)
    this.evidence.endLoad()
    this.feed.announce(subject, stateAtVersion(this.#store.resourceVersion), 'read')
  }

  /** Receives each change before `transform` does. */
  onEvent({ type, object }: StoreEvent<T>): void {
    const { name = '', namespace, uid, resourceVersion: version = '' } = object.metadata ?? {}
    // With a selector, a deleted object may only have stopped matching, and the event has its previous labels.
    const removal = { kind: this.#selector.isEmpty ? 'gone' : 'version', uid, version } as const
    const state = type === 'DELETED' ? removal : stateOfObject(object)
    this.feed.announce(this.feed.address(objectRef(name, namespace)), state, 'read', object)
  }

  onProgress(): void {
    this.evidence.passCheckpoints()
    this.waiters.notify()
  }

  /** The goal of a cached read: everything that the informer's session and `tracker` know. */
  readGoal(ref: ObjectRef | undefined, tracker: VersionTracker = this.feed.tracker): Goal {
    const own = this.feed.requirementsOf().unmet(ref)
    const others = tracker === this.feed.tracker ? [] : this.feed.requirementsOf(tracker).unmet(ref)
    return { ref, tracker, own, requirements: [...own, ...others], sentAfter: this.feed.lastSequence }
  }

  /** The goal of `waitForSession()`. It omits lists, or a reconciler's every live list would cost a second one. */
  sessionGoal(): Goal {
    const isIncluded = ({ origin, ref, state }: Requirement): boolean =>
      origin === 'write' || (ref !== undefined && (state.kind !== 'version' || state.isSelected !== undefined))
    return this.#lastingGoal(this.feed.requirementsOf().unmet().filter(isIncluded))
  }

  /** The goal of reflecting the server's current state, whoever wrote it. */
  serverGoal(): Goal {
    return this.#lastingGoal([{ ref: undefined, state: UNKNOWN, origin: 'lookup', sequence: nextSequence() }])
  }

  /** Lists the metadata, so that the store can reach a version that no event carries. */
  async compareWithServer(version: string): Promise<void> {
    const requirement = {
      ref: undefined,
      state: stateAtVersion(version),
      origin: 'lookup',
      sequence: nextSequence(),
    } as const
    if (this.evidence.judge(requirement) === 'undecided') await this.server.decide([requirement], this.feed.tracker)
  }

  /** Whether the goal is waiting for the watch, rather than for a request. */
  isDue(goal: Goal): boolean {
    return !this.evidence.isLoaded || this.#has('due', goal)
  }

  /** Returns whether the store may be read now. Unless the goal is lasting, it must be read synchronously. */
  tryFinish(goal: Goal): boolean {
    const provisional = this.#provisionalRequirements(goal)
    if (!provisional) return false
    const { exclusions } = this.#store
    const hadRoom = exclusions.size < MAX_REQUIREMENTS
    let rechecked = 0
    for (const requirement of provisional) if (!this.evidence.exclude(requirement)) rechecked++
    // The checkpoint that this requires will clear both.
    if (rechecked > MAX_RECHECKED || (hadRoom && exclusions.size >= MAX_REQUIREMENTS)) {
      this.feed.requirementsOf().add({ ref: undefined, state: UNKNOWN, origin: 'write', sequence: nextSequence() })
    }
    return true
  }

  /**
   * Waits for the watch, and asks the server about what the watch cannot decide. Call {@link tryFinish} afterwards.
   *
   * @param onSlow called at growing intervals while an event is overdue
   * @returns false if the goal is one object that would need a request, which the caller can use as its result
   */
  async approach(goal: Goal, signal: AbortSignal | undefined, onSlow?: (waitedMs: number) => void): Promise<boolean> {
    if (!this.evidence.isLoaded) await this.waiters.until(() => this.evidence.isLoaded, signal)
    else if (this.isDue(goal)) await this.waiters.until(() => !this.isDue(goal), signal, onSlow)
    else return this.#decide(goal, signal)
    return true
  }

  async #decide(goal: Goal, signal: AbortSignal | undefined): Promise<boolean> {
    const findUndecided = (): Requirement[] =>
      goal.requirements.filter((requirement) => this.evidence.judge(requirement, goal) === 'undecided')
    const isDecided = (): boolean => !this.#has('undecided', goal)
    if (findUndecided().every(isLikelyDelivered)) await this.waiters.untilTimeout(isDecided, GRACE_MS, signal)
    const undecided = findUndecided()
    if (undecided.length === 0) return true
    // For a `get`, a list pays off once the GETs that it would have saved are as many as its pages.
    if (goal.ref && !countGet(undecided, goal).some((getCount) => getCount * PAGE_SIZE >= this.#store.size))
      return false
    await this.waiters.untilSettled(isDecided, this.server.decide(undecided, goal.tracker), signal)
    return true
  }

  #lastingGoal(own: readonly Requirement[]): Goal {
    return { isLasting: true, tracker: this.feed.tracker, own, requirements: own, sentAfter: this.feed.lastSequence }
  }

  /** The goal's own requirements that are met only for now, or `undefined` if the goal is not reached. */
  #provisionalRequirements(goal: Goal): Requirement[] | undefined {
    if (!this.evidence.isLoaded) return undefined
    const provisional: Requirement[] = []
    for (let index = goal.requirements.length - 1; index >= 0; index--) {
      const requirement = goal.requirements[index]!
      const verdict = this.evidence.judge(requirement, goal)
      if (verdict === 'due' || verdict === 'undecided') return undefined
      if (verdict === 'met-for-now' && index < goal.own.length) provisional.push(requirement)
    }
    return provisional.toReversed()
  }

  /** Searches from the end, because the latest requirement is usually the last to be met. */
  #has(verdict: Verdict, goal: Goal): boolean {
    return goal.requirements.findLastIndex((requirement) => this.evidence.judge(requirement, goal) === verdict) !== -1
  }
}

/** Charges one GET to each requirement that a list would settle for later reads, and returns their totals. */
function countGet(undecided: readonly Requirement[], { own }: Goal): number[] {
  // A token without a version is new on each import.
  const lasting = undecided.filter((each) => !each.ref && (each.state.kind === 'version' || own.includes(each)))
  return lasting.map((requirement) => (requirement.getCount = (requirement.getCount ?? 0) + 1))
}

function isLikelyDelivered({ origin, state, isLookedUp }: Requirement): boolean {
  return origin === 'write' && state.kind !== 'unknown' && !isLookedUp
}
