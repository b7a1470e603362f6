import { showingCaller } from '../../lib/caller-stack.ts'
import { isNotFound, isUnknownPath } from '../../api/kube-error.ts'
import { outlast, timeOfWait } from '../../api/transport/outlast.ts'
import type { CallOptions } from '../../api/transport/kube-request.ts'
import { collectionPath, objectPath, pathSegment } from '../../api/transport/paths.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { matchFields } from '../../api/resource/selectors.ts'
import { settingsOf } from '../../api/transport/transport.ts'
import { monotonicNow, startTimer } from '../../lib/clock.ts'
import { type CallLimits, abortable, ownSignal, withDeadline } from '../../lib/deadline.ts'
import { onAbort, standardSignal } from '../../lib/signal.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { briefWaitMs, timeLeftMs } from '../../retry/time-left.ts'
import { Informer, internalsOf } from '../../cache/informer.ts'
import { ObjectFinder } from './object-finder.ts'
import { type DiagnosisOptions, WaitDiagnosis } from './wait-diagnosis.ts'
import { WaitProgress } from './wait-progress.ts'

interface WaitTarget<T> extends DiagnosisOptions<T> {
  isMet(object: T | undefined): boolean
  /** Starts with a GET, and rejects if the resource, the namespace or the permission is missing. */
  readonly failFast?: boolean
  /** With `failFast`, also rejects if the object is missing. */
  readonly mustExist?: boolean
}

/** Follows one object until it meets a goal. Each instance runs once. */
export class ObjectWait<T extends KubeObject> {
  readonly diagnosis: WaitDiagnosis<T>
  readonly #resource: ResourceClient<T>
  readonly #name: string
  readonly #goal: WaitTarget<T>
  readonly #informer: Informer<T>
  readonly #finder: ObjectFinder<T>
  readonly #progress: WaitProgress<T>
  readonly #ended = new AbortController()

  constructor(resource: ResourceClient<T>, name: string, goal: WaitTarget<T>) {
    pathSegment('name', name)
    this.#resource = resource
    this.#name = name
    this.#goal = goal
    this.#informer = new Informer(resource, { fieldSelector: matchFields({ 'metadata.name': name }) })
    this.#finder = new ObjectFinder(resource, name)
    this.#progress = new WaitProgress(resource, internalsOf(this.#informer).connection)
    this.diagnosis = new WaitDiagnosis(resource, name, this.#progress, goal)
  }

  /** Aborts when the wait ends. */
  get ended(): AbortSignal {
    return ownSignal(this.#ended.signal)
  }

  /** Rejects the wait, for a goal that learns of a failure outside `isMet`. */
  fail(error: Error): void {
    this.#ended.abort(error)
  }

  run(limits: CallLimits): Promise<T | undefined> {
    const { diagnosis } = this
    const progress = this.#progress
    const { client } = this.#resource
    const { clock } = client.session.options
    const { timeoutMs } = limits
    const endsAt = monotonicNow(clock) + (timeoutMs ?? 0)
    const wait = async (signal: AbortSignal | undefined): Promise<T | undefined> => {
      signal?.throwIfAborted()
      if (!this.#goal.failFast) return this.#watch(signal)
      return (await this.#checkNow(signal, timeOfWait(client, timeoutMs)))
        ? progress.lastSeen?.object
        : this.#watch(signal)
    }
    return showingCaller(
      withDeadline(clock, { ...limits, lastFailure: () => progress.lastError }, wait, () => diagnosis.onTimeout()),
      limits.signal,
    )
      .finally(() => this.#ended.abort())
      .catch(async (error: Error) => {
        if (!diagnosis.canExplain(error)) throw error
        throw await diagnosis.withCause(
          error,
          standardSignal(limits.signal),
          timeoutMs === undefined ? undefined : Math.max(0, endsAt - monotonicNow(clock)),
        )
      })
  }

  async #checkNow(signal: AbortSignal | undefined, forMs: number): Promise<boolean> {
    const resource = this.#resource
    const onDelay = ({ error }: { error?: unknown }): undefined => void (this.#progress.readError = error)
    const operation = { path: objectPath(resource, resource.namespace, this.#name), signal, forMs, onDelay }
    try {
      return this.#check(
        await outlast(resource.client, operation, (call) => resource.get(this.#name, { ...call, consistent: true })),
      )
    } catch (error) {
      if (!isNotFound(error) || isUnknownPath(error)) throw error
      if (!this.#goal.mustExist && this.#check(undefined)) return true
      await this.#progress.checkNamespace(signal)
      const { namespaceError } = this.#progress
      if (namespaceError || this.#goal.mustExist) throw namespaceError ?? error
      return false
    }
  }

  async #watch(signal: AbortSignal | undefined): Promise<T | undefined> {
    this.ended.throwIfAborted()
    const informer = this.#informer
    const ended = new AbortController()
    const met = new Promise<T | undefined>((resolve, reject) => {
      const onObjects = (objects: readonly T[]): void => {
        const isFirst = !this.#progress.lastSeen
        try {
          const object = this.#finder.find(objects)
          if (this.#check(object)) resolve(object)
          else if (isFirst && !object) void this.#progress.checkNamespace(ended.signal)
        } catch (error) {
          reject(error as Error)
        }
      }
      onAbort(this.ended, () => reject(this.ended.reason as Error))
      const onChange = (): void => void (informer.synced && onObjects(informer.store.list()))
      this.#listIfStalled(onObjects, timeLeftMs(signal), ended.signal)
      for (const event of ['synced', 'add', 'update', 'delete'] as const) informer.on(event, onChange)
      // Only a closed client stops it before the wait has ended.
      informer.on('connection', (state) => state === 'stopped' && reject(informer.lastError as Error))
    })
    try {
      informer.start()
      return await abortable(met, signal)
    } finally {
      ended.abort()
      informer.stop()
    }
  }

  /**
   * If the server's cache has stalled, an informer waits for it twice: in its first watch, and in the list that follows.
   * A deadline or `pinTimeoutMs` may not allow for both, so this lists meanwhile. The informer reports any error that lasts.
   */
  #listIfStalled(onObjects: (objects: readonly T[]) => void, timeoutMs: number, signal: AbortSignal): void {
    const informer = this.#informer
    const resource = this.#resource
    const list = async (call: CallOptions): Promise<void> => {
      if (informer.synced || this.#progress.lastError || this.#progress.lastSeen) return
      const { items } = await resource.list({ ...informer.selection, ...call, consistent: true }).all()
      if (!informer.synced && !signal.aborted) onObjects(items)
    }
    const operation = { path: collectionPath(resource, resource.namespace), signal, forMs: Infinity }
    const { clock, pinTimeoutMs } = settingsOf(this.#resource.client)
    const delayMs = Math.min(pinTimeoutMs, timeoutMs === Infinity ? Infinity : briefWaitMs(timeoutMs))
    onAbort(
      signal,
      startTimer(clock, () => void outlast(resource.client, operation, list).catch(() => {}), delayMs),
    )
  }

  #check(object: T | undefined): boolean {
    this.#progress.record(object)
    return this.#goal.isMet(object)
  }
}
