import { isNotFound, isUnknownPath } from '../../api/kube-error.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { retryOperation } from '../../api/transport/retry/retry-operation.ts'
import { objectPath } from '../../api/transport/request/paths.ts'
import { type Informer, internalsOf } from '../../cache/informer.ts'
import { ownSignal } from '../../lib/deadline.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { ObstacleRecord } from './obstacle-record.ts'
import { type DiagnosisOptions, WaitDiagnosis } from './wait-diagnosis.ts'
import { WaitProgress } from './wait-progress.ts'

export interface WaitGoal<T extends KubeObject> extends DiagnosisOptions<T> {
  /** Whether the object meets the goal. Throws if it never can. */
  isMet(object: T | undefined, wait: TrackedObject<T>): boolean
  /** If true, the wait rejects when the first GET does not find the object. */
  readonly mustExist?: boolean
}

/** One object of a wait. It compares each state with the goal, and remembers the last one for the diagnosis. */
export class TrackedObject<T extends KubeObject> {
  readonly resource: ResourceClient<T>
  readonly name: string
  readonly progress: WaitProgress<T>
  readonly diagnosis: WaitDiagnosis<T>
  readonly obstacle: ObstacleRecord
  readonly #goal: WaitGoal<T>
  readonly #ended: AbortController

  /** @param ended shared by all objects of one wait, so that any object's failure ends the wait */
  constructor(informer: Informer<T>, name: string, goal: WaitGoal<T>, ended: AbortController) {
    this.resource = informer.resource as ResourceClient<T>
    this.name = name
    this.#goal = goal
    this.#ended = ended
    this.progress = new WaitProgress(this.resource, internalsOf(informer).connection)
    this.obstacle = new ObstacleRecord(informer.resource)
    this.diagnosis = new WaitDiagnosis(this.resource, name, this.progress, this.obstacle, goal)
  }

  /** Aborts when the wait ends. */
  get ended(): AbortSignal {
    return ownSignal(this.#ended.signal)
  }

  /** Rejects the wait. A goal calls this method if it detects a failure outside `isMet`. */
  readonly fail = (error: Error): void => this.#ended.abort(error)

  /** Records a state, and returns whether it meets the goal. */
  check(object: T | undefined): boolean {
    this.progress.record(object)
    const isMet = this.#goal.isMet(object, this)
    this.obstacle.update(object, isMet)
    return isMet
  }

  /**
   * GETs the object, retrying for up to `forMs`, and returns whether it meets the goal. Rejects if the resource type,
   * the namespace or the permission is missing.
   */
  async checkNow(signal: AbortSignal | undefined, forMs: number): Promise<boolean> {
    const { resource, name, progress } = this
    const onDelay = ({ error }: { error?: unknown }): undefined => void (progress.readError = error)
    const operation = { path: objectPath(resource, resource.namespace, name), signal, forMs, onDelay }
    try {
      return this.check(
        await retryOperation(resource.client, operation, (call) => resource.get(name, { ...call, consistent: true })),
      )
    } catch (error) {
      if (!isNotFound(error) || isUnknownPath(error)) throw error
      const mustExist = this.#goal.mustExist && !progress.lastSeen
      if (!mustExist && this.check(undefined)) return true
      await progress.checkNamespace(signal)
      if (progress.namespaceError || mustExist) throw progress.namespaceError ?? error
      return false
    }
  }
}
