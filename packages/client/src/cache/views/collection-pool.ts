import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { isClientClosed } from '../../api/transport/lifetime.ts'
import { Emitter } from '../../lib/emitter.ts'
import { warnOnce } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { newerOf } from '../../protocol/resource-version.ts'
import { type ReadPolicy, closedError } from '../freshness/cached-reads.ts'
import { CachedCollection } from './cached-collection.ts'
import { copiesWarning, copyKey } from './view-copies.ts'
import type { InformerOptions } from '../informer.ts'
import { IdleTimer } from '../watch/idle-timer.ts'

/** Describes the informer for one namespace of a view. Specs with the same client, resource and options share an id. */
export interface CollectionSpec<T extends KubeObject> {
  readonly id: string
  /** With `namespaceSelector`, the id of the collection that watches the matching Namespaces. */
  readonly namespacesId: string | undefined
  /** A resourceVersion at which the Namespace matched the selector. The Namespace watch may not have reached it yet. */
  readonly matchedAt: string | undefined
  readonly resource: ResourceClient<T>
  readonly options: InformerOptions<T>
}

/** A running collection. Each `acquire` needs one `release`. */
export interface PooledCollection<T extends KubeObject> {
  readonly collection: CachedCollection<T>
  readonly events: Emitter<{ change: () => void }>
  /** Ends one use of the collection. If all uses were subscriptions, the idle collection stops sooner. */
  release(wasSubscription?: boolean): void
}

interface Entry<T extends KubeObject> extends PooledCollection<T> {
  readonly spec: CollectionSpec<T>
  readonly copyKey: string
  users: number
  /** The newest `matchedAt` among the specs that have acquired this entry. */
  matchedAt?: string | undefined
  idleTimer?: IdleTimer | undefined
}

interface PoolOptions extends ReadPolicy {
  readonly idleMs: number
}

/**
 * How long a watch stays open after its last subscriber leaves. This lets a UI component remount, but is short because
 * browsers allow few connections.
 */
const UNSUBSCRIBED_IDLE_MS = 1000

/** Starts each collection on first use, shares it, and stops it after it has been unused for `idleMs`. */
export class CollectionPool {
  isClosed = false
  readonly #options: PoolOptions
  readonly #entries = new Map<string, unknown>()

  constructor(options: PoolOptions) {
    this.#options = options
  }

  /** The collection, if it is running. */
  find<T extends KubeObject>({ id }: CollectionSpec<T>): CachedCollection<T> | undefined {
    return this.#entry<T>(id)?.collection
  }

  /** The namespaces of the running collections with this `namespacesId`. */
  namespacesFollowing(namespacesId: string): string[] {
    const specs = [...this.#entries.keys()].map((id) => this.#entry(id)!.spec)
    return specs.filter((spec) => spec.namespacesId === namespacesId).map(({ resource }) => resource.namespace)
  }

  acquire<T extends KubeObject>(spec: CollectionSpec<T>): PooledCollection<T> {
    if (this.isClosed) throw closedError()
    const entry = this.#entry<T>(spec.id) ?? this.#start(spec)
    entry.users++
    entry.matchedAt = newerOf(entry.matchedAt, spec.matchedAt)
    return entry
  }

  async use<T extends KubeObject, R>(
    spec: CollectionSpec<T>,
    use: (collection: CachedCollection<T>) => Promise<R>,
  ): Promise<R> {
    const { collection, release } = this.acquire(spec)
    try {
      return await use(collection)
    } finally {
      release()
    }
  }

  close(): void {
    this.isClosed = true
    for (const id of this.#entries.keys()) this.#stop(id)
  }

  #entry<T extends KubeObject>(id: string): Entry<T> | undefined {
    return this.#entries.get(id) as Entry<T> | undefined
  }

  #start<T extends KubeObject>(spec: CollectionSpec<T>): Entry<T> {
    const { id, resource, options } = spec
    const events: Entry<T>['events'] = new Emitter()
    const collection: CachedCollection<T> = new CachedCollection(resource, options, this.#options, () => {
      events.emit('change')
      if (isClientClosed(collection.informer.lastError)) this.#stopIfUseless(id)
      if (resource.name === 'namespaces') for (const each of this.#entries.keys()) this.#stopIfUseless(each)
    })
    const onIdle = (): void => {
      entry.idleTimer?.stop()
      entry.idleTimer = undefined
      if (entry.users === 0) this.#stop(id)
    }
    let hadSubscriber = false
    const release = (wasSubscription = false): void => {
      hadSubscriber ||= wasSubscription
      if (--entry.users > 0 || this.isClosed || this.#stopIfUseless(id)) return
      const { idleMs } = this.#options
      const isBrief = hadSubscriber && !collection.hasBeenRead && idleMs !== Infinity
      const timeoutMs = isBrief ? Math.min(idleMs, UNSUBSCRIBED_IDLE_MS) : idleMs
      if (entry.idleTimer?.timeoutMs === timeoutMs) return entry.idleTimer.touch()
      entry.idleTimer?.stop()
      entry.idleTimer = new IdleTimer(resource.client.session.options.clock, timeoutMs, onIdle)
    }
    const entry: Entry<T> = { collection, events, release, spec, copyKey: copyKey(spec), users: 0 }
    this.#entries.set(id, entry)
    collection.informer.start()
    this.#warnOfCopies(entry)
    return entry
  }

  #warnOfCopies<T extends KubeObject>(started: Entry<T>): void {
    const entries = [...this.#entries.values()] as Entry<KubeObject>[]
    const copies = entries.filter((entry) => entry.copyKey === started.copyKey).map(({ spec }) => spec)
    warnOnce(started.spec.resource.client.session, 'duplicate watch', copiesWarning(copies))
  }

  /** Stops an unused collection if its client has closed or its namespace no longer matches. Returns whether it did. */
  #stopIfUseless(id: string): boolean {
    const entry = this.#entry(id)
    if (entry?.users !== 0) return false
    if (!isClientClosed(entry.collection.informer.lastError) && !this.#hasNamespaceLeft(entry)) return false
    this.#stop(id)
    return true
  }

  /** Whether a collection's namespace no longer matches its view's `namespaceSelector`. */
  #hasNamespaceLeft({ spec: { namespacesId, resource }, matchedAt }: Entry<KubeObject>): boolean {
    const informer = namespacesId ? this.#entry(namespacesId)?.collection.informer : undefined
    // Require a live watch that has caught up, because a lagging store may lack a Namespace that does match.
    return informer?.connection === 'live' && informer.hasReached(matchedAt) && !informer.store.get(resource.namespace)
  }

  #stop(id: string): void {
    const entry = this.#entry(id)
    this.#entries.delete(id)
    entry?.idleTimer?.stop()
    entry?.collection.informer.stop()
  }
}
