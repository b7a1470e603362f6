// Wraps an informer or a cache view in the common `Source` interface that a controller uses.
import { transportOf } from '../api/transport/transport.ts'
import type { CacheView } from '../cache/views/cache-view.ts'
import { type Informer, internalsOf } from '../cache/informer.ts'
import {
  type ChangeListener,
  type InformerListener,
  type ViewOfInformers,
  acceptingSharedParts,
} from '../cache/views/view-of-informers.ts'
import { includesNamespace } from '../cache/views/view-options.ts'
import { foreignError } from '../lib/across-copies.ts'
import type { Rule } from '../lib/validate.ts'
import { deepFreeze, unsharedCopy } from '../cache/store/sharing.ts'
import { annotationsChanged, generationChanged, labelsChanged } from './objects/predicates.ts'
import { copyJson } from '../protocol/json.ts'
import type { KubeObject } from '../protocol/kube-types.ts'

/** The objects whose changes trigger reconciles. */
export type ControllerSource<T extends KubeObject = KubeObject> = CacheView<T> | Informer<T>

export const SOURCE: Rule = {
  expected: 'an Informer, or a view from cache.of()',
  test: (value) => 'whenSynced' in Object(value) || 'onChange' in Object(value),
}

export interface Source {
  /** The informer or view that the caller passed. */
  readonly original: ControllerSource
  /** Whether reads fall back to the server while the watch fails. True for a view; an informer returns stale data. */
  readonly hasFallback: boolean
  isStopped(): boolean
  /** Starts a source that is not running yet. Returns a function that stops it, if this call started it. */
  start?(): (() => void) | undefined
  /** Waits for the initial load. If a source lacks this method, its first `waitForSession` loads the objects. */
  whenSynced?(signal: AbortSignal): Promise<void>
  /** Calls `attach` for each informer behind the source. Returns a disposer. */
  followInformers(attach: InformerListener): () => void
  /** Reports the existing objects and each later change. Returns a function that unsubscribes. */
  onChange(listener: ChangeListener): () => void
  /** Wraps a user's predicate, filter or mapping. For a cache view, the wrapper passes frozen copies of the objects. */
  protect<Callback>(callback: Callback): Callback
  /** Returns a copy of the object `namespace/name`. */
  get(key: string, signal: AbortSignal): Promise<KubeObject | undefined>
}

/** @throws TypeError unless `original` is an informer or a view of this build */
export function toSource(original: ControllerSource): Source {
  if ('store' in original) {
    internalsOf(original)
    return informerSource(original)
  }
  if (!('followInformers' in original)) throw foreignError('a view from cache.of()', original)
  transportOf(original.resource.client)
  return viewSource(original as CacheView & ViewOfInformers)
}

/** Applies {@link Source.protect} to a `filter` and a `predicate`. */
export function protectCallbacks<Options extends { source: Source; filter?: unknown; predicate?: unknown }>(
  options: Options,
): Options {
  const { source, filter, predicate } = options
  return { ...options, filter: source.protect(filter), predicate: source.protect(predicate) }
}

/** Describes a source for a message, such as `deployments (apps/v1) in shop`. */
export function describeSource({ resource: { name, apiVersion, namespace } }: ControllerSource): string {
  return `${name} (${apiVersion})${namespace && ` in ${namespace}`}`
}

export function parseKey(key: string): { name: string; namespace: string | undefined } {
  const [name = '', namespace] = key.split('/').toReversed()
  return { name, namespace }
}

function informerSource(informer: Informer): Source {
  return {
    original: informer,
    hasFallback: false,
    isStopped: () => !informer.running,
    start() {
      if (informer.running) return undefined
      informer.start()
      return () => informer.stop()
    },
    whenSynced: (signal) => informer.whenSynced({ signal }),
    followInformers: (attach) => attach(informer, false),
    onChange(listener) {
      const onAdd = (object: KubeObject): void => listener(object, undefined)
      const onDelete = (object: KubeObject): void => listener(undefined, object)
      for (const object of internalsOf(informer).store.list()) onAdd(object)
      informer.on('add', onAdd).on('update', listener).on('delete', onDelete)
      return () => void informer.off('add', onAdd).off('update', listener).off('delete', onDelete)
    },
    protect: (callback) => callback,
    async get(key) {
      const { name, namespace } = parseKey(key)
      return copyJson(informer.store.get(name, namespace))
    },
  }
}

function viewSource(view: CacheView & ViewOfInformers): Source {
  return {
    original: view,
    hasFallback: true,
    isStopped: () => view.connection === 'stopped',
    followInformers: (attach) => view.followInformers(attach),
    onChange: (listener) => view.onChange(acceptingSharedParts(listener)),
    protect: withCopies,
    async get(key, signal) {
      const { name, namespace } = parseKey(key)
      // A mapping can produce a key outside the view's namespaces. Treat it as missing, because `view.get` would throw.
      if (namespace && !includesNamespace(view, namespace)) return undefined
      return view.get(name, { signal, ...(namespace && { namespace }) })
    },
  }
}

/**
 * Wraps a callback so that it receives frozen copies. A view's stored objects share nested values to save memory, so
 * application code must not keep them. The built-in predicates keep nothing, and are not wrapped.
 */
function withCopies<Callback>(callback: Callback): Callback {
  const ours: readonly unknown[] = [generationChanged, labelsChanged, annotationsChanged]
  if (typeof callback !== 'function' || ours.includes(callback)) return callback
  const copy = (object: KubeObject | undefined): unknown =>
    !object || Object.isFrozen(object) ? object : deepFreeze(unsharedCopy(object))
  return ((...objects: (KubeObject | undefined)[]): unknown => callback(...objects.map(copy))) as Callback
}
