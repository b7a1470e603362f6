import type { KubeObject } from '../../protocol/kube-types.ts'
import { versionOf } from '../../facts/facts.ts'
import type { Waiters } from '../watch/waiters.ts'
import type { Finding, Goal } from './goal.ts'
import { LookupPlan, type LookupSources } from './lookup-plan.ts'
import { isFresh } from './verdict.ts'

/** How long to wait for an event that is likely but not certain, before asking the server. */
const GRACE_MS = 100

type Sources<T extends KubeObject> = LookupSources<T> & { readonly waiters: Waiters }

/** Checks freshness when no watch event is certain to arrive. It waits briefly, and then queries the server. */
export class Lookups<T extends KubeObject> {
  readonly #sources: Sources<T>

  constructor(sources: Sources<T>) {
    this.#sources = sources
  }

  /** Waits up to `GRACE_MS` if a watch event is likely to arrive. Returns true if a request is no longer needed. */
  async waitBriefly(goal: Goal, findings: readonly Finding[], signal: AbortSignal | undefined): Promise<boolean> {
    const { goals, waiters } = this.#sources
    if (!findings.every((finding) => this.#isLikelyToBeDecided(finding))) return false
    const check = goals.checkOf(goal, (verdict) => verdict !== 'undecided')
    await waiters.untilTimeout(check, GRACE_MS, signal)
    return check() === true
  }

  plan(goal: Goal): LookupPlan<T> {
    const findings = Array.from(goal.facts(), (fact) => this.#sources.goals.find(fact, goal)).toReversed()
    return new LookupPlan(goal, findings, this.#sources)
  }

  /** Sends a plan's requests. Resolves when they finish, or earlier if the watch makes the store fresh enough. */
  send(plan: LookupPlan<T>, signal: AbortSignal | undefined): Promise<void> {
    const { goals, waiters } = this.#sources
    return waiters.untilSettled(goals.checkOf(plan.goal, isFresh), plan.send(signal), signal)
  }

  #isLikelyToBeDecided({ fact, verdict, needsVersion }: Finding): boolean {
    if (verdict !== 'undecided') return true
    if (!fact.isWrite || needsVersion || !(versionOf(fact) ?? fact.state.kind === 'gone')) return false
    // Do not wait again for a fact that has already made an earlier read go to the server.
    return this.#sources.feed.results.sighting(fact).cost === 0
  }
}
