import type { Finding, Judgement } from './goal.ts'
import { isFresh } from './verdict.ts'

/** A step returns a result if the server has served the read. Otherwise the loop checks the store again. */
export type Outcome<R> = { readonly result: R } | undefined | void

/** How a read or a wait acts on each verdict. */
export interface Steps<R> {
  judge(): Judgement
  /** Called synchronously, because the store may change as soon as this code yields. */
  onFresh(findings: readonly Finding[]): R
  onDue(): Promise<Outcome<R>>
  onUndecided(findings: readonly Finding[]): Promise<Outcome<R>>
}

/** Judges a goal, and waits for the watch or asks the server until the goal is reached. */
export async function reachGoal<R>(steps: Steps<R>): Promise<R> {
  for (;;) {
    const { verdict, findings } = steps.judge()
    if (isFresh(verdict)) return steps.onFresh(findings)
    const outcome = await (verdict === 'due' ? steps.onDue() : steps.onUndecided(findings))
    if (outcome) return outcome.result
  }
}
