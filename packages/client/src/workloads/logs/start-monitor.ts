import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Job, Pod } from '../../api/types/objects.generated.ts'
import { startTimer } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { conditionOf } from '../status/object-state.ts'
import { Severity, podProblem } from '../status/pod-problem.ts'
import { findCause } from '../status/failure-cause.ts'
import type { FollowContext } from './follow-context.ts'

/** A new pod often waits briefly for a volume, a Secret or its controller. */
const GRACE_MS = 10_000

/** Warns once if a pod cannot start, because the caller would otherwise see only silence. */
export class StartMonitor {
  readonly #context: FollowContext
  readonly #resource: ResourceClient
  readonly #describe: () => string
  #object: KubeObject = {}
  #blocked: Pod | undefined
  #cancelTimer: (() => void) | undefined
  #hasWarned = false

  /** @param describe returns the object's kind and name */
  constructor(context: FollowContext, resource: ResourceClient, describe: () => string) {
    this.#context = context
    this.#resource = resource
    this.#describe = describe
    onAbort(context.signal, () => this.#cancelTimer?.())
  }

  update(object: KubeObject, pods: readonly Pod[]): void {
    if (this.#hasWarned || this.#context.signal.aborted) return
    this.#object = object
    this.#blocked = pods.find(isBlocked)
    const lacksPods = this.#resource.name === 'jobs' && pods.length === 0 && !(object as Job).spec?.suspend
    if (this.#blocked || lacksPods) {
      this.#cancelTimer ??= startTimer(this.#context.clock, () => void this.#warn().catch(this.#context.fail), GRACE_MS)
    } else {
      this.#cancelTimer = void this.#cancelTimer?.()
    }
  }

  async #warn(): Promise<void> {
    const { text } = await findCause(this.#resource, this.#object, this.#context.signal, { isProbe: true })
    const cause = text || (this.#blocked && podProblem(this.#blocked).text)
    const isStillBlocked = this.#cancelTimer !== undefined
    this.#cancelTimer = undefined
    if (!cause || !isStillBlocked || this.#hasWarned) return
    this.#hasWarned = true
    this.#context.warn(`keeps waiting for ${this.#describe()}, which cannot start. ${cause}`)
  }
}

/** A scheduling gate holds a pod on purpose. */
function isBlocked(pod: Pod): boolean {
  if (pod.status?.phase !== 'Pending' || conditionOf(pod, 'PodScheduled')?.reason === 'SchedulingGated') return false
  return podProblem(pod).severity === Severity.broken
}
