import type { KubeObject } from '../../protocol/kube-types.ts'
import { stateOfAbsence } from '../../facts/response-state.ts'
import { type Fact, type Selectors, createFact } from '../../facts/facts.ts'
import type { Finding, Goal } from './goal.ts'
import type { SessionFeed } from './session-feed.ts'

/** Records in a caller's session which state of the store it has seen, so that its later reads are never older. */
export class Reporter<T extends KubeObject> {
  readonly #feed: SessionFeed<T>
  readonly #selectors: Selectors
  /** The number of callers, such as subscribers, that see the store's changes without a read. */
  #observers = 0
  /** The last summary of the store's contents that was recorded in the informer's session. */
  #reported: Fact | undefined

  constructor(feed: SessionFeed<T>, selectors: Selectors) {
    this.#feed = feed
    this.#selectors = selectors
  }

  /** Records each change of the store in the session, until the returned function is called. */
  observe(): () => void {
    this.#observers++
    this.onChange()
    return () => void this.#observers--
  }

  onChange(): void {
    if (this.#observers > 0) this.#reportLatest()
  }

  /** Records the result of a read in the reader's session, so that later reads cannot return an older state. */
  onRead({ scope, tracker, guest }: Goal, findings: readonly Finding[]): void {
    const feed = this.#feed
    const { judge } = feed
    const report = guest?.onShown ?? ((fact: Fact): void => feed.report(tracker, fact))
    for (const { fact, verdict, basis } of findings) {
      // Also record the lookup result that the read relied on, because it may be newer than the store's version.
      if (basis !== fact && verdict === 'met-for-now' && !guest?.isHidden(fact)) report(basis)
    }
    for (const fact of judge.store.exclusions.hiding(scope)) report(fact)
    const { latest } = judge.history
    const isOwn = !guest && tracker === feed.tracker
    if (!latest || (isOwn && latest === this.#reported)) return
    if (!scope.name) return isOwn ? this.#reportLatest() : report(latest)
    const stored = judge.store.find(scope)
    const state = stored ? judge.stateOf(stored) : stateOfAbsence(latest.state.version!, this.#selectors)
    report(createFact(scope, state))
  }

  #reportLatest(): void {
    const { latest } = this.#feed.judge.history
    if (!latest || latest === this.#reported) return
    this.#reported = latest
    this.#feed.report(this.#feed.tracker, latest)
  }
}
