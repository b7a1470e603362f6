import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Job, Pod } from '../../api/types/objects.generated.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { LruMap } from '../../lib/lru-map.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { hasCauses } from '../status/cause/find-cause.ts'
import { containerStatusesOf } from '../status/object-state.ts'
import { ObstacleVerdicts } from './obstacle-verdicts.ts'

const MAX_STATES = 100

/** Follows the progress of one object of a wait. Times are by the monotonic clock. */
export class ObstacleRecord {
  /** The object, if it is pending and something may block it. */
  object: KubeObject | undefined
  /** Progress replaces the verdicts, so a search in flight records its verdict where nobody reads it. */
  verdicts: ObstacleVerdicts
  readonly #resource: ResourceClient
  /** Only a new state counts as progress, because a crashing container makes its workload's counts go up and down. */
  readonly #states = new LruMap<true>(MAX_STATES)
  #hasExisted = false
  /** Since when progress is expected. It is `undefined` for an object that is ready or deleted, or a Job that runs. */
  #pendingSince: number | undefined

  constructor(resource: ResourceClient) {
    this.#resource = resource
    this.#pendingSince = monotonicNow(resource.client.session.options.clock)
    this.verdicts = new ObstacleVerdicts(this.#pendingSince)
  }

  /** The cause that the last search found, unless the object has progressed since. */
  get cause(): string | undefined {
    return this.object && this.verdicts.causeOf(this.object)
  }

  /** How long the object has made no progress although it should. */
  pendingMs(now: number): number {
    return this.verdicts.isJobRunning ? 0 : now - (this.#pendingSince ?? now)
  }

  /** Records a state of the object, which is `undefined` if it is missing. */
  update(object: KubeObject | undefined, isMet: boolean): void {
    const { apiVersion, name, client } = this.#resource
    const now = monotonicNow(client.session.options.clock)
    const job = apiVersion === 'batch/v1' && name === 'jobs' ? (object as Job | undefined) : undefined
    this.object = isMet || (job && isRunningOrSuspended(job)) ? undefined : object
    this.#hasExisted ||= !!object
    // A Job's container may be ready between its crashes, so even a running Job progresses only with a new state.
    const hasProgressed = object && !isMet ? this.#isNewState(object) : this.#hasExisted
    if (hasProgressed) this.verdicts = new ObstacleVerdicts(now)
    // A deletion has its own error or warning, whereas an object that has never existed stays pending.
    const isPending = object ? !!this.object && !job?.status?.ready : !isMet && !this.#hasExisted
    if (!isPending) this.#pendingSince = undefined
    else if (hasProgressed || this.#pendingSince === undefined) this.#pendingSince = now
  }

  #isNewState(object: KubeObject): boolean {
    const state = [progressOf(object), hasCauses(this.#resource) || stepOf(object)].join()
    if (this.#states.get(state)) return false
    this.#states.set(state, true)
    return true
  }
}

/** A Job can run or be queued for hours, which its own status shows without any list. */
function isRunningOrSuspended({ spec, status }: Job): boolean {
  return !!spec?.suspend || (!!status?.active && status.ready === status.active)
}

/** Changes with the object's spec, a workload's counts of pods, or a pod's ready containers. */
function progressOf(object: KubeObject): string {
  const { metadata, status } = object as Job
  const counts = Object.entries(status ?? {}).filter(
    ([field, value]) => typeof value === 'number' && field !== 'observedGeneration',
  )
  const readyContainers = containerStatusesOf(object).filter(({ ready }) => ready).length
  return [metadata?.uid, metadata?.generation, readyContainers, counts].join()
}

/** A custom resource usually reports its progress in words. Messages are omitted, because they can hold a time. */
function stepOf(object: KubeObject): string {
  const { phase, conditions } = Object((object as Pod).status) as NonNullable<Pod['status']>
  return JSON.stringify([phase, conditions], ['type', 'status', 'reason'])
}
