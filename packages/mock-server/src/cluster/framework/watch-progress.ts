import type { Informer } from '@freshread/client'
import type { StorageProgress } from './connection.ts'
import type { ApiObject } from './objects.ts'

/**
 * Determines whether an informer has seen every change, by comparing the informer's resourceVersion with the storage's
 * latest change. The check uses no timer, so it works under a fake clock.
 */
export class WatchProgress {
  readonly informer: Informer<ApiObject>
  readonly #storage: StorageProgress | undefined
  readonly #onWake: (synced: Promise<void>) => void
  #unsubscribe: (() => void) | undefined
  #lastChange = 0
  #writes = 0
  #reflectedWrites = 0

  /**
   * @param onWake called when the informer starts lazily, on the first change to a previously unused resource. The
   * argument resolves when the informer has synced
   */
  constructor(
    informer: Informer<ApiObject>,
    storage: StorageProgress | undefined,
    onWake: (synced: Promise<void>) => void,
  ) {
    this.informer = informer
    this.#storage = storage
    this.#onWake = onWake
  }

  /**
   * Starts the informer now if the resource has objects, or else when the first object is created. Most resources stay
   * empty, so this avoids most watches.
   */
  start(): void {
    const { apiVersion, name } = this.informer.resource
    this.#unsubscribe = this.#storage?.subscribe(apiVersion, name, (resourceVersion) => {
      this.#lastChange = resourceVersion
      if (this.informer.running) this.informer.retryNow()
      else this.wake()
    })
    if (!this.#storage?.isEmpty(apiVersion, name)) this.informer.start()
  }

  /** Starts an informer whose start was deferred, and calls `onWake`. Call it when an object of its resource first changes. */
  wake(): void {
    this.informer.start()
    this.#onWake(this.caughtUp())
  }

  stop(): void {
    this.#unsubscribe?.()
    this.informer.stop()
  }

  /** Whether the informer's store is known to lag behind the storage. */
  get isBehind(): boolean {
    const { running, synced, store } = this.informer
    return running && (!synced || Number(store.resourceVersion) < this.#lastChange)
  }

  /** Resolves when the store reflects every change made before the call, by any client, or the informer stops. */
  async caughtUp(): Promise<void> {
    const { informer } = this
    if (!informer.running) return
    try {
      if (!informer.synced) await informer.whenSynced()
      if (!this.#storage) {
        informer.retryNow()
        await informer.waitForServer()
      } else if (this.isBehind) await informer.waitForFresh(String(this.#lastChange))
    } catch (error) {
      if (informer.running) throw error
    }
  }

  countWrite(): void {
    this.#writes++
  }

  /**
   * Resolves when the store reflects the components' own writes. It resolves at once if the components have made no new
   * writes to the resource, so that a frozen watch cache does not block controllers that only read the resource.
   */
  async writesReflected(): Promise<void> {
    const writes = this.#writes
    if (writes <= this.#reflectedWrites) return
    await this.caughtUp()
    this.#reflectedWrites = writes
  }
}
