import type { Finding, Judgement } from './goal.ts'
import { isFresh } from './verdict.ts'

/** The result of a step: the read's value if the server served it, or nothing to check the store again. */
export type Outcome<R> = { readonly result: R } | undefined | void

/** How a read or a wait acts on each verdict. */
export interface Steps<R> {
  judge(): Judgement
  /** Called synchronously, because the store may change as soon as this code yields. */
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
