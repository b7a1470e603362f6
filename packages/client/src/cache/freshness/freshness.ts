// Decides when an informer's store is fresh enough, and asks the server about what its watch cannot decide.
// docs/internals/freshness.md describes the flow, each rule and why it is safe.
import { addressOfCollection } from '../../api/resource/observe-listing.ts'
import type { ResourceClient, Selection } from '../../api/resource/resource-client.ts'
import { nextSequence } from '../../lib/sequence.ts'
import { copyJson } from '../../protocol/json.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import { isComparable, isOlder, newerOf } from '../../protocol/resource-version.ts'
import { type Attributes, attributesOf, keepFields } from '../../session/tracker/attributes.ts'
import { CHANGED, type Fact, type ListingState, createFact, versionOf } from '../../session/tracker/facts.ts'
import { objectState, stateOfAbsence, stateOfListing } from '../../session/request/response-state.ts'
import type { VersionTracker } from '../../session/tracker/version-tracker.ts'
import { type Finding, type Goal, GoalJudge, type Judgement } from './goal.ts'
import { Judge } from './judge.ts'
import type { ListWatch } from '../watch/list-watch.ts'
import { LookupPlan } from './lookup-plan.ts'
import { MissedObjects } from './missed-objects.ts'
import { subjectOf } from '../store/object-key.ts'
import { MAX_PENDING_OBJECTS } from './pending-facts.ts'
import { selectedFields } from './selector.ts'
import { type ReadScope, ServerReads } from './server-reads.ts'
import { SessionFeed } from './session-feed.ts'
import type { Store, StoreEvent } from '../store/store.ts'
import { type Verdict, isFresh, worstOf } from './verdict.ts'
import { Waiters } from '../watch/waiters.ts'

interface FreshnessOptions<T extends KubeObject> {
  readonly resource: ResourceClient<T>
  readonly selection: Selection
  readonly listWatch: ListWatch<T>
  readonly store: Store<T>
  /** The parts of an object that the store keeps as the server sent them. */
  readonly keeps: { readonly labels: boolean; readonly fields: boolean }
  onRewind(): void
}

/** How long to wait for an event that is likely but not certain, before asking the server. */
const GRACE_MS = 100
/** No event confirms a 404, so each read checks all of them again until the next list. */
const MAX_RECHECKED = 1000

const DUE: Judgement = { verdict: 'due', findings: [] }

/** Waits until an informer's store reflects what a session knows. Cached reads, controllers and UIs all use it. */
export class Freshness<T extends KubeObject> {
  readonly feed: SessionFeed<T>
  readonly server: ServerReads<T>
  readonly missed: MissedObjects
  /** Notified whenever the store may have advanced, and rejected when it stops or rewinds. */
  readonly waiters: Waiters
  /** While callers receive the store's changes as they happen, each counts as returned by the session. */
  observers = 1
  readonly #options: FreshnessOptions<T>
  readonly #store: Store<T>
  readonly #resourceKey: string
  readonly #judge: Judge
  readonly #goals: GoalJudge
  /** Present while the collection is being loaded: the sequence number at which the store will be current. */
  #loadingAt: number | undefined
  /** The last description of the store that the informer's own session has received. */
  #reported: Fact | undefined

  constructor(options: FreshnessOptions<T>) {
    const { resource, selection, listWatch, store, onRewind } = options
    const judge = new Judge({
      apiVersion: resource.apiVersion,
      namespace: resource.namespace,
      selectors: selection,
      store,
      describe: this.#describe,
      siblings: () => this.feed.siblings().map((sibling) => sibling.judge),
    })
    const whole = { scope: judge.subject, isLasting: false }
    const isMet = (fact: Fact): boolean => this.#goals.find(fact, whole).verdict === 'met'
    this.#options = options
    this.#store = store
    this.#resourceKey = addressOfCollection(resource).resource
    this.#judge = judge
    this.#goals = new GoalJudge(judge, () => this.feed.results)
    this.waiters = new Waiters(resource.client.session.options.clock)
    this.missed = new MissedObjects(store, (object) => listWatch.prepare(copyJson(object) as T))
    this.feed = new SessionFeed({ resource, judge, waiters: this.waiters, missed: this.missed, isMet, onRewind })
    this.server = new ServerReads({
      resource,
      selection,
      judge,
      onResult: (scope, fact) => this.#onResult(scope, fact),
    })
  }

  get isLoaded(): boolean {
    return this.#goals.currentAt > 0
  }

  start(): void {
    keepFields(this.#resourceKey, selectedFields(this.#options.selection))
    this.feed.start()
  }

  stop(reason: Error): void {
    this.feed.stop()
    this.#reset(reason)
  }

  onRewind(reason: Error): void {
    this.#reset(reason)
    this.missed.reportAll()
  }

  onLoading(isMostRecent: boolean): void {
    this.#loadingAt = isMostRecent ? nextSequence() : this.#goals.currentAt
    this.#store.exclusions.dropBefore(this.#loadingAt)
  }

  /** Receives a list before the store does. */
  onList({ metadata: { resourceVersion }, items }: KubeList<T>): void {
    if (!isComparable(resourceVersion)) return
    // Only another informer needs the items, or a view of one object, which reports the list itself.
    const needsItems = this.feed.siblings().length > 0 || this.#judge.subject.name
    const listing = {
      ...stateOfListing(resourceVersion, this.#options.selection, needsItems ? items : [], this.#describe),
      ...(!needsItems && { items: undefined, count: items.length, newest: newestVersion(items) }),
    }
    this.#judge.history.recordList(listing, this.isLoaded ? this.#store.resourceVersion : '')
    this.reportObserved()
  }

  onLoaded(): void {
    this.#goals.currentAt = this.#loadingAt ?? this.#goals.currentAt
    this.#loadingAt = undefined
  }

  /** Receives each change before `transform` and the store do. */
  onEvent({ type, object }: StoreEvent<T>): void {
    const version = object.metadata?.resourceVersion
    if (!isComparable(version) || this.#store.hasReached(version)) return
    // A deleted object may only have stopped matching the selectors.
    const state =
      type === 'DELETED'
        ? { ...stateOfAbsence(version, this.#options.selection), newest: version }
        : objectState(object, attributesOf(object, this.#resourceKey))
    this.#judge.history.recordEvent(createFact(subjectOf(object), state), version)
    this.reportObserved()
  }

  onProgress(): void {
    const siblings = this.feed.siblings()
    this.feed.progressAt = nextSequence()
    this.#passCheckpoints()
    this.feed.results.releasePassed()
    this.#judge.history.trim((version) =>
      siblings.every(({ judge }) => judge.history.latest && judge.store.hasReached(version)),
    )
    if (this.isLoaded) this.missed.check()
    // A token's read of this view makes a read of another wait for both.
    for (const { waiters } of [this, ...siblings]) waiters.notify()
  }

  /** The storage's version. The session compares it with the store's, and emits `rewind` if it is older. */
  currentVersion(signal: AbortSignal): Promise<string | undefined> {
    // The session may have been cleared since it saw the store's version.
    const { tracker, address } = this.feed
    if (isComparable(this.#store.resourceVersion)) tracker.recordPosition(address, this.#store.resourceVersion)
    return this.#options.listWatch.currentVersion(signal)
  }

  /** The goal of a cached read: everything that the informer's session and `tracker` know. */
  readGoal(scope: ReadScope, tracker: VersionTracker = this.feed.tracker): Goal {
    const facts = this.feed.pending.select(scope)
    const { address } = this.feed
    let sentAfter = this.feed.tracker.lastFactAt(address)
    if (tracker !== this.feed.tracker) {
      for (const fact of tracker.scopes.factsAbout({ ...address, ...scope })) facts.push(fact)
      sentAfter = Math.max(sentAfter, tracker.lastFactAt(address))
    }
    sentAfter = facts.reduce((latest, fact) => Math.max(latest, fact.sequence), sentAfter)
    return { scope, facts, tracker, isLasting: false, sentAfter }
  }

  /** The goal of `waitForSession()`. It omits lists and watches, which a reconciler may run without writing. */
  sessionGoal(): Goal {
    const isIncluded = ({ state, name, isWrite }: Fact): boolean =>
      Boolean(isWrite || (name && (state.kind === 'object' ? state.attributes : state.version === undefined)))
    const { pending, newestSelected } = this.feed
    const facts = pending.select(this.#judge.subject).filter(isIncluded)
    return this.#lastingGoal(newestSelected ? [...facts, newestSelected] : facts)
  }

  /** The goal of reflecting the server's current state, whoever wrote it. */
  serverGoal(): Goal {
    return this.#lastingGoal([createFact({}, CHANGED)])
  }

  /** Lists the metadata, so that the store can reach a version that no event carries. */
  async compareWithServer(version: string): Promise<void> {
    if (this.#checkpoints().some(({ state }) => !isOlder(state.version, version))) return
    await this.lookUp(this.planLookup(this.serverGoal()), undefined)
  }

  /** If the result is fresh and the goal is not lasting, the store must be read synchronously. */
  judge(goal: Goal): Judgement {
    if (!this.isLoaded || (!goal.isLasting && this.#store.exclusions.isHiding(goal.scope))) return DUE
    const findings: Finding[] = []
    let verdict: Verdict = 'met'
    // The latest fact is usually the last to be met.
    for (let index = goal.facts.length - 1; index >= 0; index--) {
      const finding = this.#goals.find(goal.facts[index]!, goal)
      if (finding.verdict === 'due') return DUE
      findings.push(finding)
      verdict = worstOf(verdict, finding.verdict)
    }
    return { verdict, findings: findings.toReversed() }
  }

  /** Whether the watch is certain to deliver an event for one of these facts. */
  isDue(facts: readonly Fact[], scope: ReadScope): boolean {
    return this.isLoaded && facts.some((fact) => this.#judge.judge(fact, scope) === 'due')
  }

  /** @param onSlow called at growing intervals while an event is overdue */
  whileDue(goal: Goal, signal: AbortSignal | undefined, onSlow?: (waitedMs: number) => void): Promise<void> {
    // The first load is slow for other reasons, and the wait for an event starts after it.
    if (!this.isLoaded) return this.waiters.until(() => this.isLoaded, signal)
    return this.waiters.until(() => this.judge(goal).verdict !== 'due', signal, onSlow)
  }

  /** Gives the watch a moment if it is likely to decide an undecided goal. Returns whether it did. */
  async waitBriefly(goal: Goal, findings: readonly Finding[], signal: AbortSignal | undefined): Promise<boolean> {
    const isLikely = ({ fact, verdict, needsVersion }: Finding): boolean =>
      verdict !== 'undecided' ||
      Boolean(fact.isWrite && (versionOf(fact) ?? fact.state.kind === 'gone') && !needsVersion)
    if (!findings.every(isLikely)) return false
    const isDecided = (): boolean => this.judge(goal).verdict !== 'undecided'
    await this.waiters.untilTimeout(isDecided, GRACE_MS, signal)
    return isDecided()
  }

  planLookup(goal: Goal): LookupPlan<T> {
    const findings = goal.facts.map((fact) => this.#goals.find(fact, goal))
    return new LookupPlan(goal, findings, { feed: this.feed, server: this.server, goals: this.#goals })
  }

  /** Sends a plan's requests, after which the watch alone decides its facts. Ends early if the watch is faster. */
  lookUp(plan: LookupPlan<T>, signal: AbortSignal | undefined): Promise<void> {
    return this.waiters.untilSettled(() => isFresh(this.judge(plan.goal).verdict), plan.send(signal), signal)
  }

  /** After a lasting goal is reached: keeps late events from undoing it. */
  makeLasting(findings: readonly Finding[]): void {
    const { exclusions } = this.#store
    const hadRoom = exclusions.size < MAX_PENDING_OBJECTS
    let rechecked = 0
    for (const { fact, verdict, basis } of findings) {
      if (verdict === 'met-for-now' && !this.#goals.exclude(fact, basis)) rechecked++
    }
    if (exclusions.size >= MAX_PENDING_OBJECTS) exclusions.dropPassed(this.#store.resourceVersion)
    if (rechecked > MAX_RECHECKED || (hadRoom && exclusions.size >= MAX_PENDING_OBJECTS)) this.#requireList()
  }

  /** Records in the reader's session what a read of the store is about to return. */
  reportRead({ scope, tracker }: Goal, findings: readonly Finding[]): void {
    let rechecked = 0
    for (const { fact, verdict, basis } of findings) {
      // The store's own version does not show that it has been compared with this result.
      if (basis !== fact && verdict === 'met-for-now') this.feed.report(tracker, basis)
      if (verdict === 'met-for-now' && fact.state.kind === 'gone' && !fact.state.uid) rechecked++
    }
    if (rechecked > MAX_RECHECKED) this.#requireList()
    const { latest } = this.#judge.history
    const isOwn = tracker === this.feed.tracker
    if (!latest || (isOwn && latest === this.#reported)) return
    if (!scope.name) {
      if (isOwn) this.#reported = latest
      return this.feed.report(tracker, latest)
    }
    const stored = this.#store.find(scope)
    const state = stored
      ? objectState(stored, this.#describe(stored))
      : stateOfAbsence(latest.state.version!, this.#options.selection)
    this.feed.report(tracker, createFact(scope, state))
  }

  /** Reports the store's contents to the informer's own session, if a caller can see them without a read. */
  reportObserved(): void {
    const { latest } = this.#judge.history
    if (this.observers === 0 || !latest || latest === this.#reported) return
    this.#reported = latest
    this.feed.report(this.feed.tracker, latest)
  }

  /** Makes the next read or wait list the collection, which clears its facts and exclusions. */
  #requireList(): void {
    this.feed.pending.add(createFact({}, CHANGED, { isWrite: true }))
  }

  #lastingGoal(facts: readonly Fact[]): Goal {
    return { scope: this.#judge.subject, facts, tracker: this.feed.tracker, isLasting: true, sentAfter: 0 }
  }

  #onResult(scope: ReadScope, fact: Fact): void {
    this.feed.results.add(scope, fact)
    this.#passCheckpoints()
    if (this.isLoaded) this.missed.check()
    this.waiters.notify()
  }

  /** The lists of the whole collection that the store has not been found to reflect. */
  #checkpoints(): Fact[] {
    return this.feed.results.wholeListings().filter(({ sentAt }) => sentAt! > this.#goals.currentAt)
  }

  /** Moves the store to each list that it agrees with. No event may ever carry the list's own version. */
  #passCheckpoints(): void {
    // The result of a load in flight could be older than a checkpoint.
    if (!this.isLoaded || this.#loadingAt !== undefined) return
    for (const checkpoint of this.#checkpoints()) {
      const listing = checkpoint.state as ListingState
      if (this.#store.exclusions.isHiding() || !isFresh(this.#judge.judge(checkpoint, this.#judge.subject))) continue
      if (!this.#store.hasReached(listing.version)) {
        this.#judge.history.recordList(listing, this.#store.resourceVersion)
        this.#store.skipTo(listing.version)
      }
      this.#store.exclusions.dropBefore(checkpoint.sentAt!)
      this.#goals.currentAt = Math.max(this.#goals.currentAt, checkpoint.sentAt!)
    }
  }

  /** Ends all waits and requests. Nothing is fresh until the collection has been loaded again. */
  #reset(reason: Error): void {
    this.#goals.currentAt = 0
    this.#judge.reset()
    this.feed.reset()
    this.server.abortAll(reason)
    this.waiters.rejectAll(reason)
  }

  readonly #describe = (stored: KubeObject): Attributes | undefined => {
    const { labels, fields } = this.#options.keeps
    if (fields) return attributesOf(stored, this.#resourceKey)
    return labels ? { ...stored.metadata?.labels } : undefined
  }
}

function newestVersion(objects: readonly KubeObject[]): string | undefined {
  return objects.reduce<string | undefined>(
    (newest, { metadata }) => newerOf(newest, metadata?.resourceVersion),
    undefined,
  )
}
