import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { DaemonSet, Deployment, Job, Pod } from '../../api/types/objects.generated.ts'
import { startTimer } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Schedule, doubled } from '../../retry/backoff.ts'
import { hasFinished, isUnstarted } from '../status/container-status.ts'
import { findCause } from '../status/failure-cause.ts'
import { hasJobFinished } from '../status/final-state.ts'
import { conditionOf } from '../status/object-state.ts'
import { Severity, podProblem } from '../status/pod-problem.ts'
import { quotesWarning } from '../status/warning-events.ts'
import type { FollowContext } from './follow-context.ts'

/**
 * The first check is delayed, because a new pod often waits briefly for a volume, a Secret or its controller. Checks
 * repeat, because some causes appear only later, as Events.
 */
const CHECKS: Schedule = { initialMs: 10_000, maxMs: 120_000 }

/** Warns once if a pod cannot start, because the caller would otherwise see only silence. */
export class StartMonitor {
  readonly #context: FollowContext
  readonly #resource: ResourceClient
  #object: KubeObject = {}
  #waiting: readonly Pod[] = []
  #hasPods = false
  #cancelTimer: (() => void) | undefined
  #hasWarned = false

  constructor(context: FollowContext, resource: ResourceClient) {
    this.#context = context
    this.#resource = resource
    onAbort(context.signal, () => this.#cancelTimer?.())
  }

  update(object: KubeObject, pods: readonly Pod[]): void {
    this.#object = object
    this.#waiting = pods.filter((pod) => isWaiting(pod, this.#context.options.container))
    this.#hasPods = pods.length > 0
    const isStarting = pods.every(hasFinished) ? wantsPods(object) : this.#waiting.length > 0
    if (!isStarting) this.#cancelTimer = void this.#cancelTimer?.()
    else if (!this.#cancelTimer) this.#schedule(0)
  }

  #schedule(checks: number): void {
    const { clock, signal, fail } = this.#context
    if (this.#hasWarned || signal.aborted) return
    this.#cancelTimer = startTimer(clock, () => void this.#check(checks).catch(fail), doubled(CHECKS, checks))
  }

  async #check(checks: number): Promise<void> {
    const timer = this.#cancelTimer
    const { text } = await findCause(this.#resource, this.#object, this.#context.signal, { isProbe: true })
    // Stop if the timer was cancelled or replaced, which means that the pods started during `findCause`.
    if (this.#cancelTimer !== timer) return
    const broken = this.#waiting.find((pod) => podProblem(pod).severity === Severity.broken)
    // Warn only if something blocks the pod. It may just be pulling a large image.
    const isBlocked = broken || !this.#hasPods || quotesWarning(text)
    const cause = text || (broken && `Pod ${broken.metadata?.name}: ${podProblem(broken).text}`)
    if (!isBlocked || !cause) return this.#schedule(checks + 1)
    this.#hasWarned = true
    this.#context.warn(`keeps waiting, because a pod cannot start. ${cause}`)
  }
}

/** Whether a pod is waiting to start. A pod with a scheduling gate does not count, because it is held on purpose. */
function isWaiting(pod: Pod, container: string | undefined): boolean {
  if (pod.status?.phase !== 'Pending' || conditionOf(pod, 'PodScheduled')?.reason === 'SchedulingGated') return false
  return container === undefined || isUnstarted(pod, container)
}

function wantsPods(object: KubeObject): boolean {
  const count = (object as Deployment).spec?.replicas ?? (object as DaemonSet).status?.desiredNumberScheduled
  return count !== 0 && !(object as Job).spec?.suspend && !hasJobFinished(object) && !hasFinished(object as Pod)
}
