import type { CacheView } from '../cache/cache-view.ts'
import type { Informer } from '../cache/informer.ts'
import { includesNamespace } from '../cache/view-options.ts'
import { copyJson } from '../protocol/json.ts'
import type { Rule } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'

/** The objects whose changes trigger reconciles. */
export type ControllerSource<T extends KubeObject = KubeObject> = CacheView<T> | Informer<T>

export const SOURCE: Rule = {
  expected: 'an Informer, or a view from cache.of()',
  test: (value) => 'whenSynced' in Object(value) || 'onChange' in Object(value),
}

export function isInformer<T extends KubeObject>(source: ControllerSource<T>): source is Informer<T> {
  return 'store' in source
}

export function isStopped(source: ControllerSource): boolean {
  return isInformer(source) ? !source.running : source.connection === 'stopped'
}

/** Reports the existing objects and each later change. Returns a function that unsubscribes. */
export function onChange<T extends KubeObject>(
  source: ControllerSource<T>,
  listener: (object: T | undefined, before: T | undefined) => void,
): () => void {
  if (!isInformer(source)) return source.onChange(listener)
  const onAdd = (object: T): void => listener(object, undefined)
  const onDelete = (object: T): void => listener(undefined, object)
  for (const object of source.store.list()) onAdd(object)
  source.on('add', onAdd).on('update', listener).on('delete', onDelete)
  return () => void source.off('add', onAdd).off('update', listener).off('delete', onDelete)
}

/** Returns a copy of the object `namespace/name`. */
export async function readObject<T extends KubeObject>(
  source: ControllerSource<T>,
  key: string,
  signal: AbortSignal,
): Promise<T | undefined> {
  const [name = '', namespace] = key.split('/').toReversed()
  if (isInformer(source)) return copyJson(source.store.get(name, namespace))
  // Another source may yield keys in namespaces that the view would reject.
  if (namespace && !includesNamespace(source, namespace)) return undefined
  return source.get(name, { signal, ...(namespace && { namespace }) })
}
