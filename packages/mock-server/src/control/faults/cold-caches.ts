import type { Storage } from '@freshread/core'
import type { ResourceStorages } from '../../apiserver/resources/resource-storages.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'

/**
 * The duration of each delay that {@link ColdCaches} simulates. It is long enough for a client's next request to arrive
 * during the delay. It is shorter than the `Retry-After` of 1 s, so the client's retry succeeds.
 */
export const COLD_MS: number = 500

/** Reproduces two delays of a real server: establishing a new CRD, and starting its watch cache on first use. */
export class ColdCaches {
  readonly #enabledByOption: boolean
  /** The custom resource storages that have received a client request. Undefined while the delays are off. */
  #used: WeakSet<Storage> | undefined

  constructor(enabled: boolean) {
    this.#enabledByOption = enabled
    if (enabled) this.enable()
  }

  /** Turns the delays on, and treats the cache of every CRD as unused. */
  enable(): void {
    this.#used = new WeakSet()
  }

  /** Turns the delays off, unless the server's options ask for them. */
  clear(): void {
    if (!this.#enabledByOption) this.#used = undefined
  }

  get establishDelayMs(): number {
    return this.#used === undefined ? 0 : COLD_MS
  }

  /**
   * Simulates a watch cache that is still starting when a client first requests a custom resource. `load()` or a
   * controller may already have started the cache, so this method restarts the cache with a delay.
   */
  beforeClientRequest(resource: Resource, storages: ResourceStorages): void {
    if (this.#used === undefined || resource.builtIn) return
    const storage = storages.of(resource)
    if (this.#used.has(storage)) return
    this.#used.add(storage)
    void storages.restart(resource, COLD_MS).catch(() => undefined)
  }
}
