import type { Pod } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Verdict } from '../status/cause/judge.ts'
import { containerStatusesOf } from '../status/object-state.ts'

/** A timer can fire slightly early. Without this tolerance, a warning would then be a whole interval late. */
const TIMER_TOLERANCE_MS = 100

/** The time since an object's last progress, and the verdicts in it. Times are by the monotonic clock. */
export class ObstacleVerdicts {
  readonly since: number
  isJobRunning = false
  #cause: { readonly text: string; readonly stage: string } | undefined
  /** The count continues if one obstacle turns into another. A restart alone never needs a warning. */
  #blocked: { readonly since: number; readonly warnAfterMs: number | undefined } | undefined

  constructor(since: number) {
    this.since = since
  }

  causeOf(object: KubeObject): string | undefined {
    return this.#cause?.stage === stageOf(object) ? this.#cause.text : undefined
  }

  /** Whether the last known obstacle, if it still holds at `time`, deserves a warning. */
  needsWarning(time: number): boolean {
    const { since = time, warnAfterMs } = this.#blocked ?? {}
    return warnAfterMs !== undefined && time - since + TIMER_TOLERANCE_MS >= warnAfterMs
  }

  /** Records the verdict of a search that began at `now`. */
  record(
    object: KubeObject,
    { text, obstacle, hasRestarted, isJobRunning = false, isIncomplete }: Verdict,
    now: number,
  ): void {
    // A failed list does not show that a cause or an obstacle is gone.
    if (text || !isIncomplete) {
      this.#cause = { text, stage: stageOf(object) }
      this.isJobRunning = isJobRunning
    }
    if (obstacle || hasRestarted) {
      // Events are read late, so an obstacle that only they show counts from the last progress.
      const since = obstacle?.isOnlyInEvents ? this.since : (this.#blocked?.since ?? now)
      this.#blocked = { since, warnAfterMs: obstacle?.warnAfterMs }
    } else if (!isIncomplete) this.#blocked = undefined
  }
}

/** Changes when a pod is scheduled or starts a container. That outdates its cause, but another obstacle may follow. */
function stageOf(pod: KubeObject): string {
  return [(pod as Pod).spec?.nodeName, containerStatusesOf(pod).map(({ state }) => !!state?.running)].join()
}
