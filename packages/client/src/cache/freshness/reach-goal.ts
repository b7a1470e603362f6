import type { Finding, Judgement } from './goal.ts'
import { isFresh } from './verdict.ts'

/** A step returns `{ result }` if the server served the read. If it returns nothing, the store is checked again. */
export type Outcome<R> = { readonly result: R } | undefined | void

/** How a read or a wait acts on each verdict. */
export interface Steps<R> {
  judge(): Judgement
  /** Called when the store is fresh enough. It runs synchronously after `judge`, before the store can change. */
  onFresh(findings: readonly Finding[]): R
  onDue(): Promise<Outcome<R>>
  onUndecided(findings: readonly Finding[]): Promise<Outcome<R>>
}

/** Loops until the store is fresh enough or the server has served the read. Each round waits or sends a request. */
export async function reachGoal<R>(steps: Steps<R>): Promise<R> {
  for (;;) {
    const { verdict, findings } = steps.judge()
    if (isFresh(verdict)) return steps.onFresh(findings)
    const outcome = await (verdict === 'due' ? steps.onDue() : steps.onUndecided(findings))
    if (outcome) return outcome.result
  }
}
