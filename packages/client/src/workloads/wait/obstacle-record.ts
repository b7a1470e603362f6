import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Job, Pod } from '../../api/types/objects.generated.ts'
import { LruMap } from '../../lib/lru-map.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { containerStatusesOf } from '../status/object-state.ts'
import { findObstacle } from '../status/obstacle.ts'

const MAX_STATES = 100

/** Remembers what blocks one object of a wait, and since when. Times are the `elapsedMs` of the wait's monitor. */
export class ObstacleRecord {
  examinedAt = 0
  /** When the obstacle deserves a warning. */
  dueAt: number = Infinity
  readonly #resource: ResourceClient
  /** Only a new state counts as progress, because a crashing container makes its workload's counts go up and down. */
  readonly #states = new LruMap<true>(MAX_STATES)
  #object: KubeObject | undefined
  /** The findings since the last progress. Progress replaces this value, which discards a search in flight. */
  #stall: { since?: number | undefined; cause?: string; stage?: string } = {}

  constructor(resource: ResourceClient) {
    this.#resource = resource
  }

  /** Whether the object is pending, and something may block it. */
  get needsSearch(): boolean {
    return !!this.#object
  }

  /** The cause that the last search found, unless the object has progressed since. */
  get cause(): string | undefined {
    const { cause, stage } = this.#stall
    return this.#object && stage === stageOf(this.#object) ? cause : undefined
  }

  /** Records a state of the object. Pass `undefined` if it is missing or has met its goal. */
  update(object: KubeObject | undefined): void {
    this.#object = object && !isRunningOrSuspended(object) ? object : undefined
    // A Job's container may be ready between its crashes, so even a running Job progresses only with a new state.
    if (object) {
      const state = progressOf(object)
      if (this.#states.get(state)) return
      this.#states.set(state, true)
    }
    this.#stall = {}
    this.dueAt = Infinity
  }

  /** Searches for an obstacle, and returns whether it has found one that is due. Never rejects. */
  async examine(now: number, signal: AbortSignal): Promise<boolean> {
    const [object, stall] = [this.#object, this.#stall]
    if (!object || signal.aborted) return false
    this.examinedAt = now
    // A malformed pod must not fail the wait.
    const found = await findObstacle(this.#resource, object, signal).catch(() => undefined)
    if (!found || stall !== this.#stall) return false
    const { text, patienceMs, isIncomplete } = found
    // A failed list does not show that an obstacle is gone.
    if (text || !isIncomplete) Object.assign(stall, { cause: text, stage: stageOf(object) })
    if (patienceMs === undefined && isIncomplete) return false
    stall.since = patienceMs === undefined ? undefined : (stall.since ?? now)
    this.dueAt = (stall.since ?? now) + (patienceMs ?? Infinity)
    return this.dueAt <= now
  }
}

/** A Job can run or be queued for hours, which its own status shows without any list. */
function isRunningOrSuspended(job: KubeObject): boolean {
  const { spec, status } = job as Job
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

/** Changes when a pod is scheduled or starts a container. That outdates its cause, but another obstacle may follow. */
function stageOf(pod: KubeObject): string {
  return [(pod as Pod).spec?.nodeName, containerStatusesOf(pod).map(({ state }) => !!state?.running)].join()
}
