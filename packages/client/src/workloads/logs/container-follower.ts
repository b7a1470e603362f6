import { hasFinished } from '../status/container-status.ts'
import { LogCursor } from './log-cursor.ts'
import { runsOf } from './container-runs.ts'
import type { FollowContext } from './follow-context.ts'
import type { FollowedPod } from './followed-pod.ts'
import { isUnreadableLog } from './node-error.ts'
import { RunLog } from './run-log.ts'
import { RunOutput } from './run-output.ts'
import { RunReader } from './run-reader.ts'

/** Reads one container's logs across its restarts, in order. */
export class ContainerFollower {
  readonly #context: FollowContext
  readonly #pod: FollowedPod
  readonly #container: string
  /** The restart count of the container's latest run when `followLogs` began, or -1 if it had not run. */
  readonly #initialRun: number
  #nextRun: number

  /** @param isInitial whether the pod comes from the initial list, rather than from a later watch event */
  constructor(context: FollowContext, pod: FollowedPod, container: string, isInitial: boolean) {
    const runs = isInitial ? runsOf(pod.object, container) : undefined
    this.#context = context
    this.#pod = pod
    this.#container = container
    this.#initialRun = runs?.latest ?? -1
    this.#nextRun = (context.options.tailLines === undefined ? runs?.previous : undefined) ?? runs?.latest ?? 0
  }

  get hasUnreadRun(): boolean {
    return this.#unreadRun !== undefined
  }

  /** @param predecessors the init containers whose lines come first */
  async run(predecessors: readonly ContainerFollower[]): Promise<void> {
    const [context, pod] = [this.#context, this.#pod]
    const cursor = new LogCursor()
    const canProceed = (): boolean =>
      (this.hasUnreadRun || pod.isFinal) && !predecessors.some(({ hasUnreadRun }) => hasUnreadRun)
    let earlierRecord: string | undefined
    for (;;) {
      await pod.waiters.until(canProceed, context.signal)
      const run = this.#unreadRun
      if (run === undefined) break
      const log = new RunLog(context, pod, this.#container, run)
      const output = new RunOutput(log, cursor, run === this.#initialRun ? context.options.tailLines : undefined)
      const result = await new RunReader(log, output, earlierRecord).read()
      const loss = result.kind === 'gone' ? result.loss : undefined
      // Nodes routinely remove the logs of old runs. Do not report that as a loss if a newer run had already started
      // when `followLogs` was called.
      const isOld = run < this.#initialRun && output.progress === 0
      if (loss && (!isOld || isUnreadableLog(loss))) this.#reportLoss(log, loss)
      earlierRecord = result.kind === 'complete' ? result.lastRecord : undefined
      cursor.startRun()
      this.#nextRun = run + 1
      pod.notify()
    }
    if (pod.isDeleted && this.#nextRun === 0 && !pod.object.metadata?.deletionTimestamp && !hasFinished(pod.object)) {
      this.#reportLoss(new RunLog(context, pod, this.#container, 0), 'the pod was deleted during an interruption')
    }
  }

  get #unreadRun(): number | undefined {
    const runs = runsOf(this.#pod.object, this.#container)
    if (!runs) return undefined
    if (runs.latest >= this.#nextRun) return this.#nextRun
    // Follow a running container even if its restart count went down, as it does when a node loses its state.
    return runs.isRunning && !this.#pod.isFinal ? runs.latest : undefined
  }

  #reportLoss({ subject, pod, container }: RunLog, reason: string): void {
    this.#context.reportLoss({ pod: pod.name, container }, `may have lost lines of ${subject}: ${reason}`)
  }
}
