import { type Fact, type Subject, keyOf, versionOf } from '../../session/tracker/facts.ts'
import type { VersionTracker } from '../../session/tracker/version-tracker.ts'
import { type Judge, uidHash } from './judge.ts'
import type { LookupResults } from './lookup-results.ts'
import type { ReadScope } from './read-scope.ts'
import { subjectOf } from '../store/object-key.ts'
import { type Verdict, isFresh, worstOf } from './verdict.ts'

/** What one read or wait must reflect. It is fixed at the start, so later writes do not delay it. */
export interface Goal {
  readonly scope: ReadScope
  readonly facts: readonly Fact[]
  /** The session that receives the result. */
  readonly tracker: VersionTracker
  /** The raw store will be read at any later time, so a late event must not undo the result. */
  readonly isLasting: boolean
  /** The sequence number at the start. */
  readonly startedAt: number
  /** A request sent after this sequence number reflects everything that the session knew. */
  readonly sentAfter: number
  /** Present if the reader may not see everything that the informer's session sees. */
  readonly guest?: { readonly onShown: ShownListener; readonly hidden: ReadonlySet<Fact> } | undefined
}

/** Receives a fact that describes a read's result, and the objects if the server sent them. */
export type ShownListener = (fact: Fact, objects?: readonly unknown[]) => void

/** A fact's verdict, and the fact or lookup result that it rests on. */
export interface Finding {
  readonly fact: Fact
  readonly verdict: Verdict
  readonly basis: Fact
  /** A lookup covers the fact, but a 404 has left it undecided. */
  readonly needsVersion?: boolean
}

/** A goal's verdict, with a finding for each of its facts unless it is `due`. */
export interface Judgement {
  readonly verdict: Verdict
  readonly findings: readonly Finding[]
}

export const DUE: Judgement = { verdict: 'due', findings: [] }

/** No event confirms a 404, so each read checks all of them again. Beyond this many, a list replaces them. */
export const MAX_RECHECKED = 1000

type Access = Pick<Goal, 'scope' | 'isLasting'>

/** Judges a fact by the store and, where that is not enough, by the results of earlier requests. */
export class GoalJudge {
  /** The store reflects the server's state at this sequence number. 0 before the first load. */
  currentAt = 0
  /** The facts that exclusions have made permanent. */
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

  /** The lists of the whole selection that the store has not been found to reflect. */
  checkpoints(): Fact[] {
    return this.#results()
      .wholeListings()
      .filter(({ sentAt }) => sentAt! > this.currentAt)
  }

  /** If the result is fresh and the goal is not lasting, the store must be read synchronously. */
  judge(goal: Goal): Judgement {
    // The removal of a hidden object is due, but a read does not wait for a write that it could not have known of.
    const hiding = goal.isLasting ? [] : this.#judge.store.exclusions.hiding(goal.scope)
    if (!this.isLoaded || hiding.some(({ sequence }) => sequence < goal.startedAt)) return DUE
    const findings: Finding[] = []
    let verdict: Verdict = 'met'
    // The latest fact is usually the last to be met.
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

  /** The only object that a fact concerns within a scope, if its name is known. */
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
    // The store has caught up with a listed object, and its later events are newer.
    if (!(state.kind === 'listing' && state.items?.has(keyOf(basis)))) {
      store.exclusions.add(basis, version, state.kind === 'gone' && state.uid ? uidHash(basis, state.uid) : undefined)
    }
    this.#excluded.add(fact)
    return true
  }

  /** @param cause the fact that `fact` stands in for, or `fact` itself */
  #verdict(fact: Fact, scope: Subject, { isLasting }: Access, cause: Fact): Verdict {
    const verdict = this.#judge.judge(fact, scope)
    if (verdict !== 'met-for-now' || !isLasting) return verdict
    const { state } = fact
    if (state.kind === 'listing') {
      if (fact.name) return this.#judge.isWithin(state) ? verdict : 'undecided'
      // The store skips to a lookup's version as soon as it agrees with it.
      return fact === cause ? 'undecided' : 'due'
    }
    if (state.kind !== 'gone') return verdict
    if (!this.#judge.lastVersionOf(fact, state)) return cause.isWrite ? 'undecided' : verdict
    // Without a selector, the object's creation and deletion are both certain to come.
    return this.#judge.selector.isEmpty ? 'due' : verdict
  }
}
