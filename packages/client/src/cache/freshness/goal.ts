import { type Fact, type Subject, keyOf, versionOf } from '../../session/tracker/facts.ts'
import type { VersionTracker } from '../../session/tracker/version-tracker.ts'
import { type Judge, uidHash } from './judge.ts'
import type { LookupResults } from './lookup-results.ts'
import type { ReadScope } from './read-scope.ts'
import { subjectOf } from '../store/object-key.ts'
import { type Verdict, isFresh, worstOf } from './verdict.ts'

/** The facts that one read or wait must reflect. They are fixed when it starts, so later writes do not delay it. */
export interface Goal {
  readonly scope: ReadScope
  readonly facts: readonly Fact[]
  /** The tracker of the session in which the result is recorded. */
  readonly tracker: VersionTracker
  /** True for a wait. Its caller reads the store at any later time, so a late event must not undo the result. */
  readonly isLasting: boolean
  /** The sequence number at which the read or wait started. */
  readonly startedAt: number
  /** A consistent request that is sent after this sequence number reflects all of the goal's facts. */
  readonly sentAfter: number
  /** Set if the reader may have fewer permissions than the informer. The `hidden` facts must not reach its session. */
  readonly guest?: { readonly onShown: ShownListener; readonly hidden: ReadonlySet<Fact> } | undefined
}

/** Receives a fact that describes a read's result, and the objects if the server sent them. */
export type ShownListener = (fact: Fact, objects?: readonly unknown[]) => void

/** The verdict for one fact. `basis` is the lookup result that decided it, or else the fact itself. */
export interface Finding {
  readonly fact: Fact
  readonly verdict: Verdict
  readonly basis: Fact
  /** An earlier lookup returned a 404, which has no version and left the fact undecided. The next must be a list. */
  readonly needsVersion?: boolean
}

/** The overall verdict for a goal, and one finding per fact. A `due` verdict has no findings. */
export interface Judgement {
  readonly verdict: Verdict
  readonly findings: readonly Finding[]
}

export const DUE: Judgement = { verdict: 'due', findings: [] }

/** Each read rechecks every recorded 404, as no watch event confirms one. Above this count, one list replaces them. */
export const MAX_RECHECKED = 1000

type Access = Pick<Goal, 'scope' | 'isLasting'>

/** Decides whether the store reflects a goal's facts. If the store cannot show that, it uses earlier lookup results. */
export class GoalJudge {
  /** The sequence number at which the store was last known to match the server, or 0 before the first load. */
  currentAt = 0
  /** Facts that stay met, because the store now ignores the late events that could undo them. */
  readonly #excluded = new WeakSet<Fact>()
  readonly #judge: Judge
  readonly #results: () => LookupResults

  constructor(judge: Judge, results: () => LookupResults) {
    this.#judge = judge
    this.#results = results
  }

  get isLoaded(): boolean {
    return this.currentAt > 0
  }

  /** Returns the lookups that listed the whole selection after the store was last known to be current. */
  checkpoints(): Fact[] {
    return this.#results()
      .wholeListings()
      .filter(({ sentAt }) => sentAt! > this.currentAt)
  }

  /** Judges all of a goal's facts. After a fresh verdict, a cached read must read the store before any `await`. */
  judge(goal: Goal): Judgement {
    // If the store is hiding an outdated object, wait until the watch removes it. Do not wait if the session learned of
    // that change only after this read began.
    const hiding = goal.isLasting ? [] : this.#judge.store.exclusions.hiding(goal.scope)
    if (!this.isLoaded || hiding.some(({ sequence }) => sequence < goal.startedAt)) return DUE
    const findings: Finding[] = []
    let verdict: Verdict = 'met'
    // Check the newest fact first, because it is the most likely to need a wait.
    for (let index = goal.facts.length - 1; index >= 0; index--) {
      const finding = this.find(goal.facts[index]!, goal)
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

  find(fact: Fact, access: Access): Finding {
    if (!this.isLoaded) return { fact, verdict: 'due', basis: fact }
    if (fact.sequence < this.currentAt || this.#excluded.has(fact)) return { fact, verdict: 'met', basis: fact }
    let verdict = this.#verdict(fact, access.scope, access, fact)
    if (isFresh(verdict)) return { fact, verdict, basis: fact }

    const results = this.#results()
    const seenAt = verdict === 'undecided' || fact.id ? results.sighting(fact).seenAt : fact.sequence
    if (seenAt < this.currentAt) return { fact, verdict: 'met', basis: fact }
    const object = this.objectOf(fact, access.scope)
    const covering = results.covering(object ?? (fact.name ? fact : undefined), access.scope, seenAt, versionOf(fact))
    for (const result of covering) {
      const byResult = this.#verdict(result, object ?? access.scope, access, fact)
      if (isFresh(byResult)) return { fact, verdict: byResult, basis: result }
      verdict = worstOf(verdict, byResult)
    }
    return { fact, verdict, basis: fact, needsVersion: covering.length > 0 }
  }

  /** Returns the single object in `scope` that a fact is about, or `undefined` if its name is unknown. */
  objectOf(fact: Fact, scope: ReadScope): Subject | undefined {
    if (scope.name) return scope
    if (!fact.name) return undefined
    if (!fact.isHashed) return { namespace: fact.namespace, name: fact.name }
    const stored = this.#judge.store.find(fact)
    return stored && subjectOf(stored)
  }

  /** Turns `met-for-now` into `met` by keeping late events of the object out of the store. Returns whether it could. */
  exclude(fact: Fact, basis: Fact): boolean {
    const { state } = basis
    const { store } = this.#judge
    const version = state.kind === 'gone' ? this.#judge.lastVersionOf(basis, state) : state.version
    if (!basis.name || !version) return false
    // An object that is in the list needs no exclusion: the store has that version, and later events are newer.
    if (!(state.kind === 'listing' && state.items?.has(keyOf(basis)))) {
      store.exclusions.add(basis, version, state.kind === 'gone' && state.uid ? uidHash(basis, state.uid) : undefined)
    }
    this.#excluded.add(fact)
    return true
  }

  /** @param cause the goal's original fact, which differs from `fact` if that is a lookup result */
  #verdict(fact: Fact, scope: Subject, { isLasting }: Access, cause: Fact): Verdict {
    const verdict = this.#judge.judge(fact, scope)
    if (verdict !== 'met-for-now' || !isLasting) return verdict
    const { state } = fact
    if (state.kind === 'listing') {
      if (fact.name) return this.#judge.isWithin(state) ? verdict : 'undecided'
      // A wait needs the store to reach the list's version. If the list came from a lookup, the store adopts that
      // version once their objects match, so just wait. For any other list, send a lookup first.
      return fact === cause ? 'undecided' : 'due'
    }
    if (state.kind !== 'gone') return verdict
    if (!this.#judge.lastVersionOf(fact, state)) return cause.isWrite ? 'undecided' : verdict
    // Without a selector, the watch is certain to deliver the object's creation and deletion, so wait for them.
    return this.#judge.selector.isEmpty ? 'due' : verdict
  }
}
