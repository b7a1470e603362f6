import { isConditionTrue, removeFinalizer, setCondition, type EventRecorder } from '@freshread/client'
import { formatTime } from '../../../lib/format-time.ts'
import type { ClusterContext } from '../../framework/component.ts'
import { isPodTerminal, keyOf, type Job, type Pod } from '../../framework/objects.ts'
import { Dependents } from '../common/dependents.ts'
import { isDeleting } from '../common/metadata.ts'
import { PodControl } from '../common/pod-control.ts'
import { isPodActive, isPodReady, isPodTerminating } from '../common/pods.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { updateStatus, type Changes } from '../common/status.ts'
import { backoffAfter, NO_BACKOFF, type Backoff } from './backoff.ts'
import { isFailureIgnored } from './failure-policy.ts'
import {
  hasFailed,
  hasSucceeded,
  isIndexed,
  isJobFinished,
  isManagedExternally,
  isTracked,
  TRACKING_FINALIZER,
} from './job-state.ts'
import { activeDeadline, outcomeOf, type Outcome } from './outcome.ts'
import { missingPods, surplusPods } from './pod-plan.ts'
import { tallyPods, type Tally } from './tally.ts'

type Condition = NonNullable<Job['status']['conditions']>[number]

interface JobDependencies {
  readonly context: ClusterContext
  readonly recorder: EventRecorder
  readonly podControl: PodControl
  /** The backoff of each Job, by uid. As in upstream, it is kept in memory and lost on a restart. */
  readonly backoffs: Map<string, Backoff>
}

export function jobController(context: ClusterContext): void {
  const component = 'job-controller'
  const controller = reconcileEach(context, component, 'jobs', async (job): Promise<number | void> => {
    if (isJobFinished(job) || isManagedExternally(job)) return
    // Schedule a reconcile at the Job's active deadline first, so that the deadline is enforced even if this sync
    // throws.
    const remainingMs = activeDeadline(job) - context.clock.now()
    if (remainingMs > 0) controller.enqueue(keyOf(job), remainingMs)
    return new JobSync(dependencies, job, await pods.claim(job)).run()
  })
  const recorder = context.recorder({ component })
  const dependencies: JobDependencies = {
    context,
    recorder,
    podControl: new PodControl(context, controller, recorder),
    backoffs: new Map(),
  }
  const pods = new Dependents(context, controller, {
    owners: 'jobs',
    dependents: 'pods',
    selectorOf: ({ spec }) => spec.selector,
    ignore: (pod) => isPodTerminal(pod) && !isTracked(pod),
    finalizers: [TRACKING_FINALIZER],
  })
  context.informer('jobs').on('delete', ({ metadata }) => dependencies.backoffs.delete(metadata.uid))
}

/** One reconcile of a Job. */
class JobSync {
  readonly #dependencies: JobDependencies
  readonly #now: number
  readonly #pods: readonly Pod[]
  readonly #tally: Tally
  readonly #backoff: Backoff
  readonly #outcome: Outcome | undefined
  readonly #active: Set<Pod>
  #terminating: number
  #job: Job
  #retryAt = Infinity

  constructor(dependencies: JobDependencies, job: Job, pods: readonly Pod[]) {
    this.#dependencies = dependencies
    this.#now = dependencies.context.clock.now()
    this.#job = job
    this.#pods = pods
    this.#tally = tallyPods(job, pods)
    this.#backoff = backoffAfter(dependencies.backoffs.get(job.metadata.uid) ?? NO_BACKOFF, this.#tally.newlyFinished)
    this.#outcome = outcomeOf(job, pods, this.#tally, this.#now)
    this.#active = new Set(pods.filter(isPodActive))
    this.#terminating = pods.filter(isPodTerminating).length
  }

  /**
   * Creates, deletes and counts the Job's pods, and updates the Job's status. Returns the time of the next reconcile.
   */
  async run(): Promise<number> {
    if (this.#outcome) {
      for (const pod of this.#active) await this.#delete(pod)
      await this.#countPods()
      if (this.#terminating === 0) await this.#finish(this.#outcome)
      return Infinity
    }
    try {
      if (!isDeleting(this.#job)) await this.#managePods()
    } finally {
      await this.#countPods()
    }
    await this.#syncSuspension()
    return this.#retryAt
  }

  async #managePods(): Promise<void> {
    for (const pod of surplusPods(this.#job, this.#pods, this.#tally)) {
      // Remove the tracking finalizer first, so that the deleted pod does not count as failed.
      await this.#untrack(pod)
      await this.#delete(pod)
    }
    for (const { draft, notBefore } of missingPods(this.#job, this.#pods, this.#tally, this.#backoff)) {
      if (notBefore > this.#now) this.#retryAt = Math.min(this.#retryAt, notBefore)
      else this.#active.add(await this.#dependencies.podControl.create(this.#job, draft))
    }
  }

  async #delete(pod: Pod): Promise<void> {
    await this.#dependencies.podControl.delete(this.#job, pod)
    this.#active.delete(pod)
    this.#terminating++
  }

  #untrack(pod: Pod): Promise<void> {
    return removeFinalizer(this.#dependencies.context.api('pods'), pod, TRACKING_FINALIZER)
  }

  /**
   * Counts finished pods in three steps: record them in `uncountedTerminatedPods`, remove their finalizers, then update
   * the counters. Each pod is counted exactly once, even if one of these writes fails.
   */
  async #countPods(): Promise<void> {
    const released = this.#releasablePods()
    const uncounted = this.#uncountedPods(released)
    await this.#writeStatus({ ...this.#progress(), uncountedTerminatedPods: uncounted })
    this.#dependencies.backoffs.set(this.#job.metadata.uid, this.#backoff)
    for (const pod of released) await this.#untrack(pod)
    const { succeeded = 0, failed = 0 } = this.#job.status
    await this.#writeStatus({
      succeeded: succeeded + uncounted.succeeded.length,
      failed: failed + uncounted.failed.length,
      uncountedTerminatedPods: {},
    })
  }

  #releasablePods(): Pod[] {
    const tracked = this.#pods.filter(isTracked)
    if (this.#outcome || isDeleting(this.#job)) return tracked
    const retained = new Set(this.#tally.awaitingRetry.values())
    return tracked.filter((pod) => (hasSucceeded(pod) || hasFailed(this.#job, pod)) && !retained.has(pod))
  }

  #uncountedPods(released: readonly Pod[]): { succeeded: string[]; failed: string[] } {
    const job = this.#job
    const finished = new Set(this.#tally.newlyFinished)
    const succeeded = new Set(job.status.uncountedTerminatedPods?.succeeded)
    const failed = new Set(job.status.uncountedTerminatedPods?.failed)
    for (const pod of released) {
      if (hasSucceeded(pod)) {
        if (finished.has(pod) && !isIndexed(job)) succeeded.add(pod.metadata.uid)
      } else if (finished.has(pod) || this.#outcome?.type === 'FailureTarget') {
        if (!isFailureIgnored(job, pod)) failed.add(pod.metadata.uid)
      }
    }
    return { succeeded: [...succeeded], failed: [...failed] }
  }

  #progress(): Changes<Job['status']> {
    const { spec, status } = this.#job
    const { succeeded, completedIndexes, failedIndexes } = this.#tally
    const outcome = this.#outcome
    return {
      active: this.#active.size,
      ready: [...this.#active].filter(isPodReady).length,
      terminating: this.#terminating,
      ...(!status.startTime && !spec.suspend && { startTime: formatTime(this.#now) }),
      ...(isIndexed(this.#job) && { succeeded, completedIndexes: String(completedIndexes) }),
      ...(spec.backoffLimitPerIndex !== undefined && { failedIndexes: String(failedIndexes) }),
      ...(outcome &&
        !isConditionTrue(this.#job, outcome.type) && {
          conditions: this.#conditionsWith({ ...outcome, status: 'True' }),
        }),
    }
  }

  async #syncSuspension(): Promise<void> {
    const { suspend = false } = this.#job.spec
    if (suspend === isConditionTrue(this.#job, 'Suspended')) return
    const change = suspend ? 'Suspended' : 'Resumed'
    const message = `Job ${change.toLowerCase()}`
    await this.#writeStatus({
      conditions: this.#conditionsWith({
        type: 'Suspended',
        status: suspend ? 'True' : 'False',
        reason: `Job${change}`,
        message,
      }),
      ...(suspend && { startTime: undefined }),
    })
    this.#dependencies.recorder.normal(this.#job, change, message)
  }

  async #finish({ type, reason, message }: Outcome): Promise<void> {
    const isSuccess = type === 'SuccessCriteriaMet'
    await this.#writeStatus({
      conditions: this.#conditionsWith({ type: isSuccess ? 'Complete' : 'Failed', status: 'True', reason, message }),
      ...(isSuccess && { completionTime: formatTime(this.#now) }),
    })
    if (isSuccess) this.#dependencies.recorder.normal(this.#job, 'Completed', 'Job completed')
    else this.#dependencies.recorder.warning(this.#job, reason, message)
  }

  #conditionsWith(condition: Condition): Condition[] | undefined {
    const draft = { status: { ...this.#job.status } }
    const probed = { ...condition, lastProbeTime: formatTime(this.#now) }
    setCondition(draft, probed, this.#now)
    return draft.status.conditions
  }

  async #writeStatus(changes: Changes<Job['status']>): Promise<void> {
    this.#job = await updateStatus(this.#dependencies.context, 'jobs', this.#job, changes)
  }
}
