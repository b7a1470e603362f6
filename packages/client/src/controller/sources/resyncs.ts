import { storeKey } from '../../cache/store/object-key.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ControllerSettings } from '../options.ts'
import type { WorkQueue } from '../queue/work-queue.ts'

/** As in controller-runtime. */
const JITTER = 0.1

/** Queues periodically each object that the controller would reconcile if it started now. */
export class Resyncs {
  readonly #settings: ControllerSettings
  readonly #periodMs: number
  readonly #queue: WorkQueue
  readonly #selected = new Set<string>()

  constructor(settings: ControllerSettings, periodMs: number, queue: WorkQueue) {
    this.#settings = settings
    this.#periodMs = periodMs
    this.#queue = queue
  }

  onChange(object: KubeObject | undefined, before: KubeObject | undefined): void {
    const key = storeKey(object ?? before ?? {})
    if (!object || !this.#isSelected(object)) {
      this.#selected.delete(key)
      this.#queue.cancelResync(key)
    } else if (!this.#selected.has(key)) {
      this.#selected.add(key)
      this.schedule(key)
    }
  }

  /** Does nothing if the key already has an earlier timer. */
  schedule(key: string): void {
    if (!this.#selected.has(key)) return
    const { random } = this.#settings.source.original.resource.client.session.options
    this.#queue.addAfter(key, this.#periodMs * (1 + JITTER * (2 * random() - 1)), 'low')
  }

  #isSelected(object: KubeObject): boolean {
    const { filter, predicate } = this.#settings
    try {
      return (!filter || filter(object)) && (!predicate || predicate(object, undefined))
    } catch {
      // The trigger reports the error.
      return false
    }
  }
}
