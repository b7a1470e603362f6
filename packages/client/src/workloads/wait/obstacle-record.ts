import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Job, Pod } from '../../api/types/objects.generated.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { LruMap } from '../../lib/lru-map.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { hasCauses } from '../status/failure-cause.ts'
import { containerStatusesOf } from '../status/object-state.ts'
import { type CheckLists, findObstacle } from '../status/obstacle.ts'

const MAX_STATES = 100

/** The findings since an object's last progress. Times are the `elapsedMs` of the wait's monitor. */
interface Stall {
  /** From when the obstacle counts. */
  blockedSince?: number | undefined
  /** When the obstacle deserves a warning. */
  dueAt?: number
  /** The last check that found an obstacle. */
  foundAt?: number
  /** When that check's evidence was read. A shared scan of Events can be a minute older than the check. */
  seenAt?: number
  /** Whether the last check found a Job's container running. The Job's status does not show an init container. */
  isRunning?: boolean
  cause?: string
  stage?: string
}

/** Remembers what blocks one object of a wait, and since when. */
export class ObstacleRecord {
  /** The last check in which the object could send the lists that it needed. */
  examinedAt = 0
  readonly #resource: ResourceClient
  /** Only a new state counts as progress, because a crashing container makes its workload's counts go up and down. */
  readonly #states = new LruMap<true>(MAX_STATES)
  #object: KubeObject | undefined
  #hasExisted = false
  /** The clock's time of the last progress. */
  #progressAt: number
  /** Since when progress is expected. It is `Infinity` for an object that is ready or deleted, or a Job that runs. */
  #expectedAt = -Infinity
  /** Progress replaces this value, so a search in flight records its findings where nobody reads them. */
  #stall: Stall = {}

  constructor(resource: ResourceClient) {
    this.#resource = resource
    this.#progressAt = this.#now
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

  get dueAt(): number {
    return this.#stall.dueAt ?? Infinity
  }

  /** How long the object has made no progress although it should. It can be negative. */
  get pendingMs(): number {
    return this.#stall.isRunning ? 0 : this.#now - Math.max(this.#progressAt, this.#expectedAt)
  }

  /** Whether the check at `now` has found an obstacle that deserves a warning. */
  isBlocked(now: number): boolean {
    const { foundAt, seenAt = now } = this.#stall
    return foundAt === now && this.dueAt <= seenAt && !!this.cause
  }

  /** Records a state of the object, which is `undefined` if it is missing. */
  update(object: KubeObject | undefined, isMet: boolean): void {
    const job = this.#isJob ? (object as Job | undefined) : undefined
    this.#object = isMet || (job && isRunningOrSuspended(job)) ? undefined : object
    // A deletion has its own error or warning, whereas an object that has never existed stays pending.
    const isExpected = object ? !!this.#object && !job?.status?.ready : !isMet && !this.#hasExisted
    this.#expectedAt = isExpected ? Math.min(this.#expectedAt, this.#now) : Infinity
    this.#hasExisted ||= !!object
    // A Job's container may be ready between its crashes, so even a running Job progresses only with a new state.
    if (object && !isMet) {
      const state = [progressOf(object), hasCauses(this.#resource) || stepOf(object)].join()
      if (this.#states.get(state)) return
      this.#states.set(state, true)
    }
    if (this.#hasExisted) this.#progressAt = this.#now
    this.#stall = {}
  }

  /** Searches for an obstacle. Never rejects. */
  async examine(now: number, signal: AbortSignal, lists: CheckLists): Promise<void> {
    const [object, stall, startedAt] = [this.#object, this.#stall, this.#now]
    if (!object || signal.aborted) return
    const stalledMs = startedAt - this.#progressAt
    let scanAgeMs = 0
    const scan: CheckLists['scan'] = (selector) =>
      lists.scan(selector)?.then((result) => {
        scanAgeMs = Math.max(scanAgeMs, startedAt - result.sentAt)
        return result
      })
    let wasRefused = false
    const maySend = (): boolean => !(wasRefused ||= !lists.maySend())
    // A malformed pod must not fail the wait.
    const found = await findObstacle(this.#resource, object, signal, stalledMs, { ...lists, maySend, scan }).catch(
      () => {},
    )
    if (!wasRefused) this.examinedAt = now
    if (!found) return
    const { text, patienceMs, isIncomplete, isOnlyInEvents, isRunning = false } = found
    // A failed list does not show that an obstacle is gone.
    if (text || !isIncomplete)
      Object.assign(stall, { cause: text, stage: stageOf(object), isRunning: isRunning && this.#isJob })
    if (patienceMs === undefined) {
      if (!isIncomplete) Object.assign(stall, { blockedSince: undefined, dueAt: Infinity })
      return
    }
    const blockedSince = Math.min(stall.blockedSince ?? now, isOnlyInEvents ? now - stalledMs : now)
    const seenAt = isOnlyInEvents ? now - scanAgeMs : now
    Object.assign(stall, { blockedSince, dueAt: blockedSince + patienceMs, foundAt: now, seenAt })
  }

  get #now(): number {
    return monotonicNow(this.#resource.client.session.options.clock)
  }

  get #isJob(): boolean {
    return this.#resource.apiVersion === 'batch/v1' && this.#resource.name === 'jobs'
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

/** Changes when a pod is scheduled or starts a container. That outdates its cause, but another obstacle may follow. */
function stageOf(pod: KubeObject): string {
  return [(pod as Pod).spec?.nodeName, containerStatusesOf(pod).map(({ state }) => !!state?.running)].join()
}
