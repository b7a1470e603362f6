import { KubeError } from '../api/kube-error.ts'
import type { ResourceClient, Selection } from '../api/resource-client.ts'
import { matchFields } from '../api/selectors.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import type { ObservedState } from '../session/observations.ts'
import { stateAtVersion, stateOfObject } from '../session/observed-state.ts'
import { REQUEST_TIMEOUT_MS } from './list-watch.ts'
import type { RequiredState } from './requirements.ts'
import type { Selector } from './selector.ts'
import type { ObjectRef } from './store.ts'

/** The current state of one object. */
export interface LookupResult<T> {
  /** The object, if it exists and is selected. */
  readonly object?: T | undefined
  readonly required: RequiredState
  readonly observed: ObservedState
}

export interface LookupOptions {
  readonly metadataOnly: boolean
  /** A 404 is not enough, because it has no version. */
  readonly needsVersion?: boolean | undefined
  readonly signal: AbortSignal
}

const CALL_OPTIONS = { consistent: true, background: true, timeoutMs: REQUEST_TIMEOUT_MS }

/** Asks the server whether one object is part of a selection, and at which version. */
export class ObjectLookup<T extends KubeObject> {
  readonly #resource: ResourceClient<T>
  readonly #selection: Selection
  readonly #selector: Selector

  constructor(resource: ResourceClient<T>, selection: Selection, selector: Selector) {
    this.#resource = resource
    this.#selection = selection
    this.#selector = selector
  }

  /** Prefers a GET, which before Kubernetes 1.38 does not wait for the server's watch cache. */
  async read(ref: ObjectRef, options: LookupOptions): Promise<LookupResult<T>> {
    const result = options.needsVersion ? undefined : await this.#get(ref, options)
    return result ?? this.#listByName(ref, options)
  }

  /** Returns `undefined` if a GET is forbidden, or does not show whether the object is selected. */
  async #get(ref: ObjectRef, options: LookupOptions): Promise<LookupResult<T> | undefined> {
    const metadataOnly = options.metadataOnly && !this.#selection.fieldSelector
    try {
      const object = await this.#resource
        .in(ref.namespace)
        .get(ref.name, { ...CALL_OPTIONS, metadataOnly, signal: options.signal })
      const isSelected = this.#selector.matches(ref, object.metadata?.labels ?? {}, object)
      return isSelected === undefined ? undefined : resultOf(object, isSelected)
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      // An informer needs only the verbs list and watch.
      if (error.code === 403 || error.code === 405) return undefined
      // A 404 without a name means that the resource does not exist.
      if (error.code !== 404 || !error.status?.details?.name) throw error
      return { required: { kind: 'gone' }, observed: { kind: 'gone' } }
    }
  }

  async #listByName({ name, namespace }: ObjectRef, { metadataOnly, signal }: LookupOptions): Promise<LookupResult<T>> {
    const fieldSelector = [matchFields({ 'metadata.name': name }), this.#selection.fieldSelector].filter(Boolean).join()
    const options = { ...CALL_OPTIONS, ...this.#selection, fieldSelector, metadataOnly, signal }
    const { items, metadata } = await this.#resource.in(namespace).list(options).all()
    const object = items.find((item) => item.metadata?.name === name && (item.metadata.namespace ?? '') === namespace)
    if (object) return resultOf(object, true)
    const version = metadata.resourceVersion ?? ''
    return { required: { kind: 'version', version, isSelected: false }, observed: stateAtVersion(version) }
  }
}

function resultOf<T extends KubeObject>(object: T, isSelected: boolean): LookupResult<T> {
  const { resourceVersion: version = '', uid } = object.metadata ?? {}
  return {
    object: isSelected ? object : undefined,
    required: { kind: 'version', version, uid, isSelected },
    observed: stateOfObject(object),
  }
}
