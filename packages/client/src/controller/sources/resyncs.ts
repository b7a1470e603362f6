import { storeKey } from '../../cache/store/object-key.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ControllerSettings } from '../options.ts'
import type { WorkQueue } from '../queue/work-queue.ts'

/** The resync period varies by up to 10%, as in controller-runtime. */
const JITTER = 0.1

/** Periodically queues each object that `filter` and `predicate` accept. The predicate is called as for a creation. */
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

  /** Schedules the key's next resync, unless the key already has an earlier timer. */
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
      // Ignore the error here. `Triggers` calls the same functions and reports their errors.
      return false
    }
  }
}
