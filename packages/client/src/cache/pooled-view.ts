import { pathSegment } from '../api/paths.ts'
import type { ResourceClient } from '../api/resource-client.ts'
import { type CallLimits, withDeadline } from '../lib/deadline.ts'
import { describeValue, validateOptions } from '../lib/validate.ts'
import { copyJson } from '../protocol/json.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { parseLabelSelector } from '../protocol/label-selector.ts'
import { identityKey } from '../session/identity-key.ts'
import { trackerOf } from '../session/version-tracker.ts'
import type { CacheView } from './cache-view.ts'
import type { CachedCollection, ReadContext } from './cached-collection.ts'
import type { CollectionPool, CollectionSpec, PooledCollection } from './collection-pool.ts'
import type { ConnectionState } from './connection.ts'
import { Snapshots, type ViewSnapshot, connectionOf, deepFreeze } from './snapshot.ts'
import { type Store, inServerOrder, indexValues, objectRef } from './store.ts'
import {
  type CachedListOptions,
  type CachedReadOptions,
  LIST_RULES,
  READ_RULES,
  type ViewOptions,
  checkNamespace,
} from './view-options.ts'

/** A view that borrows one collection per namespace from the pool for each use. */
export class PooledView<T extends KubeObject> implements CacheView<T> {
  readonly id: string
  readonly resource: ResourceClient<T, KubeObject>
  readonly options: ViewOptions<T>
  readonly #pool: CollectionPool
  /** One for each namespace, in the server's order. */
  readonly #specs: readonly CollectionSpec<T>[]
  readonly #snapshots = new Snapshots<T>()

  constructor(pool: CollectionPool, resource: ResourceClient<T>, options: ViewOptions<T>) {
    const { namespaces = [resource.namespace], ...shared } = options
    const id = collectionId(pool, resource, shared)
    const ordered = [...new Set(namespaces)].sort((a, b) => (`${a}/` < `${b}/` ? -1 : 1))
    this.id = id + identityKey(ordered)
    this.resource = resource
    this.options = options
    this.#pool = pool
    this.#specs = ordered.map((namespace) => ({
      id: id + namespace,
      resource: resource.in(namespace),
      options: shared,
    }))
  }

  get connection(): ConnectionState {
    return this.#pool.isClosed ? 'stopped' : connectionOf(this.#running())
  }

  async get(name: string, options?: CachedReadOptions): Promise<T | undefined> {
    const checked = validateOptions('CacheView.get', options, READ_RULES)
    pathSegment('name', name)
    const [spec, ...others] = this.#specsIn(checked.namespace)
    if (!spec || others.length > 0) throw this.#namespaceRequired(name)
    const ref = objectRef(name, checked.namespace || spec.resource.namespace)
    return this.#use(spec, checked, async (collection, context) => {
      const object = await collection.get(ref, context)
      if (!ref.namespace && (await collection.isNamespaced(context.signal))) throw this.#namespaceRequired(name)
      return copyJson(object)
    })
  }

  async list(options?: CachedListOptions): Promise<T[]> {
    const checked = validateOptions('CacheView.list', options, LIST_RULES)
    return (await this.#select(checked, (store) => store.sorted())).map(copyJson)
  }

  async byIndex(index: string, value: string, options?: CachedListOptions): Promise<T[]> {
    const checked = validateOptions('CacheView.byIndex', options, LIST_RULES)
    const { indexes = {} } = this.options
    if (!Object.hasOwn(indexes, index)) {
      throw new TypeError(`Unknown index ${describeValue(index)}; add it to the "indexes" option of cache.of()`)
    }
    const candidates = await this.#select(checked, (store) => inServerOrder(store.byIndex(index, value)))
    // Candidates from the server have not been through the index.
    return candidates.filter((object) => indexValues(indexes[index]!, object).includes(value)).map(copyJson)
  }

  async waitForSession(limits: CallLimits = {}): Promise<void> {
    await Promise.all(this.#specs.map((spec) => this.#use(spec, {}, ({ informer }) => informer.waitForSession(limits))))
  }

  async waitForServer(limits: CallLimits = {}): Promise<void> {
    await Promise.all(this.#specs.map((spec) => this.#use(spec, {}, ({ informer }) => informer.waitForServer(limits))))
  }

  readonly getSnapshot = (): ViewSnapshot<T> =>
    this.#pool.isClosed ? this.#snapshots.stopped() : this.#snapshots.of(this.#running())

  readonly subscribe = (listener: () => void): (() => void) => {
    if (this.#pool.isClosed) return () => {}
    // One function may subscribe twice.
    const notify = (): void => listener()
    return this.#hold(({ events }) => {
      events.on('change', notify)
      return () => events.off('change', notify)
    })
  }

  onChange(listener: (object: T | undefined, before: T | undefined) => void): () => void {
    const onSet = (object: T, before?: T): void => listener(deepFreeze(object), deepFreeze(before))
    const onDelete = (before: T): void => listener(undefined, deepFreeze(before))
    for (const collection of this.#running()) for (const object of collection?.store.sorted() ?? []) onSet(object)
    return this.#hold(({ collection: { informer } }) => {
      informer.on('add', onSet).on('update', onSet).on('delete', onDelete)
      return () => informer.off('add', onSet).off('update', onSet).off('delete', onDelete)
    })
  }

  async #select(options: CachedListOptions, candidates: (store: Store<T>) => readonly T[]): Promise<T[]> {
    const { namespace, labelSelector } = options
    const matches = parseLabelSelector(labelSelector ?? '')
    const isSelected = ({ metadata }: T): boolean =>
      (!namespace || metadata?.namespace === namespace) && matches(metadata?.labels)
    const read = (spec: CollectionSpec<T>): Promise<readonly T[]> => {
      const part = { labelSelector: labelSelector?.trim(), namespace: spec.resource.namespace ? undefined : namespace }
      return this.#use(spec, options, (collection, context) => collection.list(part, candidates, context))
    }
    const parts = await Promise.all(this.#specsIn(namespace).map(read))
    return parts.flatMap((objects) => objects.filter(isSelected))
  }

  async #use<R>(
    spec: CollectionSpec<T>,
    options: CachedReadOptions,
    read: (collection: CachedCollection<T>, context: ReadContext) => Promise<R>,
  ): Promise<R> {
    const { client, name } = this.resource
    if (options.signal?.aborted) throw options.signal.reason
    const tracker = options.session && trackerOf(options.session)
    const { collection, release } = this.#pool.acquire(spec)
    try {
      const run = (signal: AbortSignal | undefined): Promise<R> => read(collection, { tracker, signal })
      return await withDeadline(client.session.options.clock, options, run, () => `a cached read of ${name}`)
    } finally {
      release()
    }
  }

  #hold(attach: (pooled: PooledCollection<T>) => () => unknown): () => void {
    const cleanups = this.#specs.flatMap((spec) => {
      const pooled = this.#pool.acquire(spec)
      return [attach(pooled), () => pooled.release(true)]
    })
    return () => {
      for (const cleanup of cleanups.splice(0)) cleanup()
    }
  }

  #running(): (CachedCollection<T> | undefined)[] {
    return this.#specs.map((spec) => this.#pool.find(spec))
  }

  #specsIn(namespace: string | undefined): readonly CollectionSpec<T>[] {
    if (!namespace) return this.#specs
    pathSegment('namespace', namespace)
    checkNamespace(this, namespace)
    return this.#specs.filter(({ resource }) => !resource.namespace || resource.namespace === namespace)
  }

  #namespaceRequired(name: string): TypeError {
    return new TypeError(
      `A namespace is required for ${this.resource.name}: call get(${describeValue(name)}, { namespace })`,
    )
  }
}

function collectionId<T extends KubeObject>(
  pool: CollectionPool,
  resource: ResourceClient<T>,
  options: ViewOptions<T>,
): string {
  const { labelSelector = '', fieldSelector = '', metadataOnly = false, watchList = 'auto', resyncMs = 0 } = options
  const indexes = Object.entries(options.indexes ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))
  const source = [pool, resource.client, resource.apiVersion, resource.name]
  return identityKey([
    ...source,
    labelSelector,
    fieldSelector,
    metadataOnly,
    watchList,
    resyncMs,
    indexes,
    options.transform,
  ])
}
