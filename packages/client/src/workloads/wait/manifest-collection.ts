import { withRemedy } from '../../api/explain/remedy.ts'
import { isNotFound, isUnknownPath } from '../../api/kube-error.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { matchFields } from '../../api/resource/selectors.ts'
import { Informer } from '../../cache/informer.ts'
import { onAbort } from '../../lib/signal.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { followStore } from './follow-store.ts'
import { type ReadyGoal, readyGoal } from './ready-goal.ts'
import { TrackedObject } from './tracked-object.ts'

/** One object of `waitForManifests`. Its states come from GETs and from a watch, and either can be behind the other. */
export class ManifestObject extends TrackedObject<KubeObject> {
  readonly goal: ReadyGoal
  isReady = false
  /** The result of the last GET, if that was ready. A watch cannot confirm a state, because it may be behind. */
  confirmed: KubeObject | undefined
  /** The last state that the watch has delivered. */
  #watched: { readonly object: KubeObject | undefined } | undefined

  constructor(informer: Informer, name: string, goal: ReadyGoal, ended: AbortController) {
    super(informer, name, goal, ended)
    this.goal = goal
  }

  /** The last state that was read. */
  get current(): KubeObject | undefined {
    return this.progress.lastSeen?.object
  }

  get isSettled(): boolean {
    return this.isReady && this.goal.isFinal
  }

  /** Receives the result of a GET. */
  override check(object: KubeObject | undefined): boolean {
    this.#update(object)
    this.confirmed = this.isReady ? this.current : undefined
    return this.isReady
  }

  /** Receives the state in the watch's store. */
  follow(object: KubeObject | undefined): void {
    if (this.#watched && this.#watched.object === object) return
    this.#watched = { object }
    // The first GET reports an object that never existed.
    if (object || this.current) this.#update(object)
  }

  async read(signal: AbortSignal, forMs: number): Promise<void> {
    const before = this.#watched
    try {
      await this.checkNow(signal, forMs)
    } catch (error) {
      const { namespace } = this.resource
      if (!namespace || !isNotFound(error) || isUnknownPath(error) || this.progress.namespaceError) throw error
      const remedy = 'For objects without a namespace, pass the same "namespace" option as to apply()'
      throw withRemedy(error, `The wait searched the namespace "${namespace}". ${remedy}`)
    }
    // The watch may have overtaken the response, and will not repeat its event.
    if (this.#watched !== before) this.#update(this.#watched?.object)
  }

  #update(object: KubeObject | undefined): void {
    if (!this.isSettled) this.isReady = super.check(object)
  }
}

/** The objects of one kind and namespace, which share a watch. */
export class ManifestCollection {
  readonly objects: ReadonlyMap<string, ManifestObject>
  readonly #informer: Informer
  readonly #ended: AbortController

  constructor(
    resource: ResourceClient,
    manifests: readonly KubeObject[],
    timeoutMs: number | undefined,
    ended: AbortController,
  ) {
    const names = [...new Set(manifests.map(({ metadata }) => metadata!.name!))]
    // A field selector cannot select several names.
    const informer = new Informer(
      resource,
      names.length === 1 ? { fieldSelector: matchFields({ 'metadata.name': names[0]! }) } : {},
    )
    const track = (name: string): ManifestObject =>
      new ManifestObject(informer, name, readyGoal(resource, manifests[0]!, timeoutMs), ended)
    this.objects = new Map(names.map((name) => [name, track(name)]))
    this.#informer = informer
    this.#ended = ended
  }

  /** Starts the watch if an object needs it. It lasts until the wait ends. */
  watchIfNeeded(onChange: () => void): void {
    const informer = this.#informer
    const objects = [...this.objects.values()]
    if (informer.running || objects.every(({ isReady, goal }) => isReady && !goal.isVolatile)) return
    const checkAll = (): void => {
      for (const each of objects) each.follow(informer.store.get(each.name, each.resource.namespace))
      onChange()
    }
    followStore(informer, checkAll, (error) => this.#ended.abort(error))
    onAbort(this.#ended.signal, () => informer.stop())
  }
}
