import { nextSequence } from '../../lib/sequence.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isOlder } from '../../protocol/resource-version.ts'
import { CHANGED, type Fact, createFact } from '../../session/tracker/facts.ts'
import { type Finding, type Goal, MAX_RECHECKED } from './goal.ts'
import type { Parts } from './parts.ts'
import { MAX_PENDING_OBJECTS } from './pending-facts.ts'
import { reach } from './reach.ts'

/** The session's writes, every client's writes so far, every change up to a version, or the given facts. */
export type WaitTarget =
  | 'session'
  | 'server'
  | { readonly resourceVersion: string }
  | { readonly facts: readonly Fact[] }

/** Whether `waitForSession()` covers a fact. It omits lists and watches, which a reconciler may run without writing. */
export function isAwaited({ state, name, isWrite }: Fact): boolean {
  return Boolean(isWrite || (name && (state.kind === 'object' ? state.attributes : state.version === undefined)))
}

/** The waits of one informer. The caller reads the store at any later time, so they cannot fall back to the server. */
export class LastingWaits<T extends KubeObject> {
  readonly #parts: Parts<T>

  constructor(parts: Parts<T>) {
    this.#parts = parts
  }

  async wait(target: WaitTarget, signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted()
    if (typeof target === 'object' && 'resourceVersion' in target)
      return this.#waitForVersion(target.resourceVersion, signal)
    const { goals, lookups, waiters, reflector, stopReason } = this.#parts
    const goal = this.#goalOf(this.#factsOf(target))
    return reach({
      judge: () => goals.judge(goal),
      onFresh: (findings) => this.#makeLasting(findings),
      async onDue() {
        if (stopReason()) throw stopReason()
        // The first load is slow for other reasons, and the wait for an event starts after it.
        if (!goals.isLoaded) return waiters.until(() => goals.isLoaded, signal)
        const onSlow = (waitedMs: number): void => void reflector()?.reloadIfStalled(waitedMs)
        return waiters.until(() => goals.judge(goal).verdict !== 'due', signal, onSlow)
      },
      async onUndecided(findings) {
        if (!(await lookups.waitBriefly(goal, findings, signal))) await lookups.send(lookups.plan(goal), signal)
      },
    })
  }

  #waitForVersion(version: string, signal: AbortSignal | undefined): Promise<void> {
    const { goals, lookups, waiters, reflector, hasReached } = this.#parts
    // No event may carry that version, but the store can skip to a checkpoint.
    const requestCheckpoint = async (): Promise<void> => {
      if (goals.checkpoints().some(({ state }) => !isOlder(state.version, version))) return
      await lookups.send(lookups.plan(this.#goalOf(this.#factsOf('server'))), undefined)
    }
    const onSlow = (waitedMs: number): void => void reflector()?.catchUp(version, waitedMs, requestCheckpoint)
    return waiters.until(() => hasReached(version), signal, onSlow)
  }

  #factsOf(target: Exclude<WaitTarget, { resourceVersion: string }>): readonly Fact[] {
    if (target === 'server') return [createFact({}, CHANGED)]
    if (target !== 'session') return target.facts
    const { pending, newestSelected, judge } = this.#parts.feed
    const facts = pending.select(judge.subject).filter(isAwaited)
    return newestSelected ? [...facts, newestSelected] : facts
  }

  #goalOf(facts: readonly Fact[]): Goal {
    const { judge, tracker } = this.#parts.feed
    return { scope: judge.subject, facts, tracker, isLasting: true, startedAt: nextSequence(), sentAfter: 0 }
  }

  /** Keeps late events from undoing a goal that has been reached. */
  #makeLasting(findings: readonly Finding[]): void {
    const { store, goals, feed } = this.#parts
    const { exclusions } = store
    const hadRoom = exclusions.size < MAX_PENDING_OBJECTS
    let rechecked = 0
    for (const { fact, verdict, basis } of findings) {
      if (verdict === 'met-for-now' && !goals.exclude(fact, basis)) rechecked++
    }
    if (exclusions.size >= MAX_PENDING_OBJECTS) exclusions.dropPassed(store.resourceVersion)
    if (rechecked > MAX_RECHECKED || (hadRoom && exclusions.size >= MAX_PENDING_OBJECTS)) feed.requireList()
  }
}
