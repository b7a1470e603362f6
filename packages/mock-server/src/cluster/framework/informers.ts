import type { KubeClient } from '@freshread/client'
import type { StorageProgress } from './connection.ts'
import { API_VERSIONS, type ResourceName } from './resources.ts'
import { SharedInformer } from './shared-informer.ts'

/** One informer per resource, shared by all components. */
export class SharedInformers {
  readonly #client: KubeClient
  readonly #progress: StorageProgress | undefined
  readonly #informers = new Map<string, SharedInformer>()
  readonly #onWake: (synced: Promise<void>) => void
  #state: 'new' | 'started' | 'stopped' = 'new'

  /** @param onWake called when a resource gets its first object, and its informer connects */
  constructor(client: KubeClient, progress: StorageProgress | undefined, onWake: (synced: Promise<void>) => void) {
    this.#onWake = onWake
    this.#client = client
    this.#progress = progress
  }

  all(): SharedInformer[] {
    return [...this.#informers.values()]
  }

  find(apiVersion: string, resource: string): SharedInformer | undefined {
    return this.#informers.get(`${apiVersion}/${resource}`)
  }

  get(apiVersion: string, resource: string): SharedInformer {
    const existing = this.find(apiVersion, resource)
    if (existing) return existing
    const informer = new SharedInformer(this.#client.resource(apiVersion, resource), this.#progress, this.#onWake)
    this.#informers.set(`${apiVersion}/${resource}`, informer)
    if (this.#state === 'started') informer.start()
    if (this.#state === 'stopped') informer.stop()
    return informer
  }

  builtIn(resource: ResourceName): SharedInformer {
    return this.get(API_VERSIONS[resource], resource)
  }

  /** Stops watching a resource that is no longer served. */
  remove(apiVersion: string, resource: string): void {
    const key = `${apiVersion}/${resource}`
    this.#informers.get(key)?.stop()
    this.#informers.delete(key)
  }

  /** Resolves when all informers reflect every change made before the call. */
  async caughtUp(): Promise<void> {
    await Promise.all(this.all().map((informer) => informer.caughtUp()))
  }

  /** Changes whenever any informer advances. */
  position(): string {
    return this.all()
      .map(({ store }) => store.resourceVersion)
      .join()
  }

  /** Resolves when all informers have synced. Later ones start as they are requested. */
  async start(): Promise<void> {
    if (this.#state === 'stopped') return
    this.#state = 'started'
    await Promise.all(this.all().map((informer) => informer.start().whenSynced()))
  }

  stop(): void {
    this.#state = 'stopped'
    for (const informer of this.all()) informer.stop()
  }
}
