import type { Informer } from '@freshread/client'
import type { StorageProgress } from './connection.ts'
import type { ApiObject } from './objects.ts'

/** Determines whether an informer has seen every change, by comparing it with the storage. The check needs no timer. */
export class WatchProgress {
  readonly informer: Informer<ApiObject>
  readonly #storage: StorageProgress | undefined
  readonly #onWake: (synced: Promise<void>) => void
  #unsubscribe: (() => void) | undefined
  #lastChange = 0
  #writes = 0
  #reflectedWrites = 0

  /** @param onWake called if the informer starts because of a change */
  constructor(
    informer: Informer<ApiObject>,
    storage: StorageProgress | undefined,
    onWake: (synced: Promise<void>) => void,
  ) {
    this.informer = informer
    this.#storage = storage
    this.#onWake = onWake
  }

  /** Starts the informer once its resource has an object. Most resources stay empty, and need no watch. */
  start(): void {
    const { apiVersion, name } = this.informer.resource
    this.#unsubscribe = this.#storage?.subscribe(apiVersion, name, (resourceVersion) => {
      this.#lastChange = resourceVersion
      if (this.informer.running) this.informer.retryNow()
      else this.wake()
    })
    if (!this.#storage?.isEmpty(apiVersion, name)) this.informer.start()
  }

  /** Starts the informer after a change. */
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
   * Resolves when the store reflects the components' own writes. It does not wait if there were none, so that a frozen
   * watch cache does not block controllers that only read the resource.
   */
  async writesReflected(): Promise<void> {
    const writes = this.#writes
    if (writes <= this.#reflectedWrites) return
    await this.caughtUp()
    this.#reflectedWrites = writes
  }
}
