import { Discovery } from '../../api/resource/discovery.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { CallOptions } from '../../api/transport/kube-request.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { LabelRequirement } from '../../api/values/label-selector.ts'
import type { ReadContext, ReadPolicy } from '../freshness/cached-reads.ts'
import type { Freshness } from '../freshness/freshness.ts'
import type { ReadScope } from '../freshness/read-scope.ts'
import { IS_VIEW } from '../informer-options.ts'
import { Informer, type InformerOptions, internalsOf } from '../informer.ts'
import { inServerOrder } from '../store/object-key.ts'
import type { Store } from '../store/store.ts'
import { isPermanent } from '../../failures/classify.ts'

/** The filters of a list from a view, other than its namespace. */
export interface ListQuery {
  readonly requirements: readonly LabelRequirement[]
  readonly indexed?: { readonly index: string; readonly value: string } | undefined
}

/** Discovery gets a short timeout, because a read uses it only to explain a caller's mistake. */
export const DISCOVERY_LIMITS: CallOptions = { maxWaitMs: 0, timeoutMs: 1000 }

/** One informer of a view, with the methods that read from its store. */
export class CachedCollection<T extends KubeObject> {
  readonly informer: Informer<T>
  readonly store: Store<T>
  /** Whether `get` or `list` has been called. If not, the informer stops soon after its last subscriber leaves. */
  hasBeenRead = false
  readonly #freshness: Freshness<T>
  readonly #policy: ReadPolicy
  #isNamespaced: boolean | undefined

  /** @param onChange called after each batch of events, error and change of the connection state */
  constructor(resource: ResourceClient<T>, options: InformerOptions<T>, policy: ReadPolicy, onChange: () => void) {
    const viewOptions = { ...options, [IS_VIEW]: true }
    this.informer = new Informer(resource, viewOptions)
    const { store, freshness, observers } = internalsOf(this.informer)
    this.store = store
    this.#freshness = freshness
    this.#policy = policy
    observers.add(onChange)
  }

  /** Whether the resource is namespaced. Asks discovery if no object has been seen. False if discovery fails. */
  async isNamespaced(signal: AbortSignal | undefined): Promise<boolean> {
    if (this.#freshness.hasNamespaces) return true
    if (this.store.size > 0) this.#isNamespaced = false
    const { client, apiVersion, name } = this.informer.resource
    try {
      this.#isNamespaced ??= (
        await Discovery.of(client).byName(apiVersion, name, { ...DISCOVERY_LIMITS, signal })
      ).namespaced
    } catch (error) {
      signal?.throwIfAborted()
      if (isPermanent(error)) this.#isNamespaced = false
    }
    return this.#isNamespaced ?? false
  }

  /** Records each change of the store as seen by the session, until the returned function is called. */
  observe(): () => void {
    return this.#freshness.observe()
  }

  get(scope: ReadScope, context: ReadContext): Promise<T | undefined> {
    return this.#read(
      scope,
      context,
      () => this.store.find(scope),
      ([object]) => object,
    )
  }

  /** Returns objects in the server's order. The caller must still test their namespace and labels. */
  list(scope: ReadScope, { requirements, indexed }: ListQuery, context: ReadContext): Promise<readonly T[]> {
    const { store } = this
    // Do not filter by the informer's own namespace, because an aggregated API may omit it from its objects.
    const namespace = scope.namespace === this.informer.resource.namespace ? '' : scope.namespace
    const isIndexed = (object: T): boolean =>
      !indexed || Boolean(store.indexes.valuesOf(indexed.index, object)?.includes(indexed.value))
    return this.#read(
      scope,
      context,
      () =>
        indexed
          ? inServerOrder(store.byIndex(indexed.index, indexed.value))
          : store.candidates(namespace, requirements),
      (objects) => objects.filter(isIndexed),
    )
  }

  #read<R>(
    scope: ReadScope,
    context: ReadContext,
    fromStore: () => R,
    fromServer: (objectsInScope: readonly T[]) => R,
  ): Promise<R> {
    this.hasBeenRead = true
    return this.#freshness.read({ ...context, scope, policy: this.#policy, fromStore, fromServer })
  }
}
