import type { KubeClient } from '@freshread/client'
import type { StorageProgress } from './connection.ts'
import { API_VERSIONS, type ResourceName } from './resources.ts'
import { SharedInformer } from './shared-informer.ts'

/** One informer per resource, shared by all components. */
export class SharedInformers {
  readonly #client: KubeClient
  readonly #progress: StorageProgress | undefined
  readonly #informers = new Map<string, SharedInformer>()
  /** Cancels each wait for a resource's first object. */
  readonly #deferred = new Map<string, () => void>()
  #state: 'new' | 'started' | 'stopped' = 'new'

  constructor(client: KubeClient, progress: StorageProgress | undefined) {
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
    const informer = new SharedInformer(this.#client.resource(apiVersion, resource), this.#progress)
    this.#informers.set(`${apiVersion}/${resource}`, informer)
    if (this.#state === 'started') informer.start()
    if (this.#state === 'stopped') informer.stop()
    return informer
  }

  builtIn(resource: ResourceName): SharedInformer {
    return this.get(API_VERSIONS[resource], resource)
  }

  /** Like {@link get}, but opens no watch while the resource is known to be empty, as most are. */
  whenUsed(apiVersion: string, resource: string, use: (informer: SharedInformer) => void): void {
    const open = (): void => use(this.get(apiVersion, resource))
    if (this.#state === 'stopped') return
    if (this.find(apiVersion, resource) || !this.#progress?.isEmpty(apiVersion, resource)) return open()
    const cancel = this.#progress.subscribe(apiVersion, resource, () => {
      cancel()
      // The storage is still in the middle of its commit.
      void Promise.resolve().then(open)
    })
    this.#deferred.set(`${apiVersion}/${resource}`, cancel)
  }

  /** Stops watching a resource that is no longer served. */
  remove(apiVersion: string, resource: string): void {
    const key = `${apiVersion}/${resource}`
    this.#deferred.get(key)?.()
    this.#deferred.delete(key)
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
    for (const cancel of this.#deferred.values()) cancel()
    for (const informer of this.all()) informer.stop()
  }
}
