// A namespace import, so that React 17 gets the error below instead of a missing export.
import * as React from 'react'
import { requireNamespace } from '../api/missing-namespace.ts'
import type { CacheView } from '../cache/cache-view.ts'
import type { ViewSnapshot } from '../cache/snapshot.ts'
import { type Rules, ofType, validateOptions } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { subscribePerFrame } from './live/frames.ts'
import { EMPTY_LOG, type LogSnapshot, LogTail } from './live/log-tail.ts'
import {
  type AnyView,
  type LiveObjectOptions,
  checkView,
  clockOf,
  findObject,
  missingNamespace,
  namespaceOf,
} from './live/view.ts'

/** The state of a view's watch, and its latest error until it recovers. */
export type LiveConnection = Pick<ViewSnapshot<KubeObject>, 'connection' | 'error'>

/** The result of {@link useLiveObject}. */
export interface LiveObject<T> extends LiveConnection {
  /** `undefined` until the view has loaded, and `null` while it has no such object. */
  readonly object: T | null | undefined
}

/** Options of {@link usePodLogs}. */
export interface PodLogsOptions extends LiveObjectOptions {
  /** Default: the pod's default container, as in kubectl. */
  readonly container?: string | undefined
  /** How many of the latest lines to keep. Default 1000. */
  readonly maxLines?: number | undefined
}

const LOG_RULES: Rules<PodLogsOptions> = {
  namespace: ofType('string'),
  container: ofType('string'),
  maxLines: {
    expected: 'a whole number, 1 or more',
    test: (value) => Number.isSafeInteger(value) && Number(value) > 0,
  },
}

/** What a server renders. Its cache may hold objects, but hydration has to match an empty one. */
const LOADING: ViewSnapshot<never> = { items: undefined, connection: 'connecting', error: undefined }

/**
 * Returns a view's objects in the server's order, and renders again when they change, at most once per frame.
 * Unchanged objects keep their identity.
 *
 * @example
 * const { items, connection, error } = useLiveList(cache.of(pods, { labelSelector: 'app=web' }))
 */
export function useLiveList<T extends KubeObject>(view: CacheView<T>): ViewSnapshot<T> {
  checkView('useLiveList', view)
  return useSelection(view, (snapshot) => snapshot, '')
}

/**
 * Returns one object of a view. Changes to other objects cause no render.
 *
 * @example
 * const { object: pod } = useLiveObject(cache.of(pods), 'web-0')
 */
export function useLiveObject<T extends KubeObject>(
  view: CacheView<T>,
  name: string,
  options?: LiveObjectOptions,
): LiveObject<T> {
  const namespace = namespaceOf('useLiveObject', view, options)
  const select = ({ items, connection, error }: ViewSnapshot<T>): LiveObject<T> => {
    const mistake = items && missingNamespace(items, namespace, name)
    if (mistake) throw mistake
    return { object: items && (findObject(items, namespace, name) ?? null), connection, error }
  }
  return useSelection(view, select, `${namespace}/${name}`)
}

/**
 * Returns the state of a view's watch. Changes to objects cause no render.
 *
 * @example
 * const { connection, error } = useConnection(cache.of(pods))
 * const isOffline = connection === 'reconnecting' || error !== undefined
 */
export function useConnection<T extends KubeObject>(view: CacheView<T>): LiveConnection {
  checkView('useConnection', view)
  return useSelection(view, ({ connection, error }) => ({ connection, error }), '')
}

/**
 * Follows the log of a pod in a view. It waits for the container, and resumes after a lost connection or a restart.
 *
 * @example
 * const { lines, state } = usePodLogs(cache.of(pods), 'web-0', { maxLines: 200 })
 */
export function usePodLogs<T extends KubeObject>(
  view: CacheView<T>,
  name: string,
  options?: PodLogsOptions,
): LogSnapshot {
  const { container, maxLines = 1000, ...place } = validateOptions('usePodLogs', options, LOG_RULES)
  const namespace = namespaceOf('usePodLogs', view, place)
  if (view.resource.name !== 'pods' || view.options.metadataOnly) {
    throw new TypeError('usePodLogs: expected a view of pods, without "metadataOnly"')
  }
  const tail = React.useMemo(() => {
    const pods = view.resource.in(namespace || requireNamespace(view.resource))
    return new LogTail(view, { pods, name, container, maxLines })
  }, [view.id, namespace, name, container, maxLines])
  return useStore(view, tail, () => EMPTY_LOG)
}

/**
 * Returns part of a view's snapshot, with the same identity for as long as its fields are the same.
 *
 * @param selectKey changes when `select` does
 */
function useSelection<T extends KubeObject, Selected extends object>(
  view: CacheView<T>,
  select: (snapshot: ViewSnapshot<T>) => Selected,
  selectKey: string,
): Selected {
  const store = React.useMemo(() => {
    const loading = select(LOADING)
    let selected = loading
    const getSnapshot = (): Selected => {
      const next = select(view.getSnapshot())
      if (Object.entries(next).some(([field, value]) => value !== selected[field as keyof Selected])) selected = next
      return selected
    }
    return { subscribe: view.subscribe, getSnapshot, loading }
  }, [view.id, selectKey])
  return useStore(view, store, () => store.loading)
}

function useStore<Snapshot>(
  view: AnyView,
  store: { subscribe(listener: () => void): () => void; readonly getSnapshot: () => Snapshot },
  getServerSnapshot: () => Snapshot,
): Snapshot {
  if (!React.useSyncExternalStore) {
    throw new Error(`@freshread/client/react needs React 18 or later, but found ${React.version}`)
  }
  const subscribe = React.useCallback(
    (listener: () => void) => subscribePerFrame(clockOf(view), store, listener),
    [store],
  )
  return React.useSyncExternalStore(subscribe, store.getSnapshot, getServerSnapshot)
}
