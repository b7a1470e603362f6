import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { matchFields } from '../../api/resource/selectors.ts'
import { Informer } from '../../cache/informer.ts'
import { onAbort } from '../../lib/signal.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { followStore } from './follow-store.ts'
import { type ReadyGoal, readyGoal } from './ready-goal.ts'
import { TrackedObject } from './tracked-object.ts'

/** One object of `waitForManifests`. */
export class ManifestObject extends TrackedObject<KubeObject> {
  readonly goal: ReadyGoal
  isReady = false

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

  override check(object: KubeObject | undefined): boolean {
    return (this.isReady = super.check(object))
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

  /** The objects whose last state may be outdated, because no watch delivers their changes. */
  get unwatched(): ManifestObject[] {
    return this.#informer.running ? [] : this.#unsettled
  }

  /** Starts the watch if an object needs it. It lasts until the wait ends. */
  watchIfNeeded(onChange: () => void): void {
    const informer = this.#informer
    if (informer.running || !this.#unsettled.some(({ isReady, goal }) => !isReady || goal.isVolatile)) return
    const checkAll = (): void => {
      for (const each of this.#unsettled) {
        const object = informer.store.get(each.name, each.resource.namespace)
        if (object !== each.current) each.check(object)
      }
      onChange()
    }
    followStore(informer, checkAll, (error) => this.#ended.abort(error))
    onAbort(this.#ended.signal, () => informer.stop())
  }

  get #unsettled(): ManifestObject[] {
    return [...this.objects.values()].filter(({ isSettled }) => !isSettled)
  }
}
