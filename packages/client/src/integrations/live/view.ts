import type { KubeSender } from '../../api/transport/kube-request.ts'
import { streamSettingsOf } from '../../api/transport/retry/stream-settings.ts'
import type { CacheView } from '../../cache/views/cache-view.ts'
import { storeKey } from '../../cache/store/object-key.ts'
import { checkNamespace } from '../../cache/views/view-options.ts'
import type { Clock } from '../../lib/clock.ts'
import { describeValue, ofType, validateOptions } from '../../lib/validate.ts'
import { logWarning } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { Backoff } from '../../failures/backoff.ts'

/** The part of a view that does not depend on its kind. */
export interface AnyView extends Pick<CacheView<KubeObject>, 'id' | 'subscribe' | 'getSnapshot'> {
  readonly resource: { readonly client: KubeSender; readonly name: string; readonly namespace: string }
  readonly options: { readonly namespaces?: readonly string[]; readonly transform?: object; readonly indexes?: object }
}

/** Options for selecting one object of a view. */
export interface LiveObjectOptions {
  /** The object's namespace. Required if the view spans namespaces. */
  readonly namespace?: string | undefined
}

export function checkView(owner: string, view: AnyView): void {
  if (typeof view?.getSnapshot !== 'function') {
    throw new TypeError(`${owner}: expected a view from cache.of(resource), got ${describeValue(view)}`)
  }
  const { transform, indexes = {} } = view.options
  for (const option of [transform, ...Object.values(indexes)] as (object | undefined)[]) {
    if (option && countCopy(option) === WARN_AT_COPIES) {
      logWarning(
        view.resource.client.session,
        'live view',
        `${owner} keeps receiving a new "transform" or index function, and each opens another watch. Define it outside the component.`,
      )
    }
  }
}

const WARN_AT_COPIES = 10
const seenFunctions = new WeakSet<object>()
const copiesBySource = new Map<string, number>()

/**
 * Counts how often a function has been recreated. Returns the number of functions seen with the same source text as
 * `option`, or `undefined` if this exact function has already been counted.
 */
function countCopy(option: object): number | undefined {
  if (seenFunctions.has(option)) return undefined
  seenFunctions.add(option)
  const copies = (copiesBySource.get(String(option)) ?? 0) + 1
  copiesBySource.set(String(option), copies)
  return copies
}

export function clockOf(view: AnyView): Clock {
  return view.resource.client.session.options.clock
}

/** The backoff for a component that retries for as long as it is mounted. */
export function backoffOf(view: AnyView): Backoff {
  return new Backoff({ initialMs: 500, maxMs: 15_000 }, streamSettingsOf(view.resource.client))
}

/** Validates the arguments that select an object, and returns its namespace. */
export function namespaceOf(owner: string, view: AnyView, options: LiveObjectOptions | undefined): string {
  checkView(owner, view)
  const { namespace } = validateOptions(owner, options, { namespace: ofType('string') })
  if (namespace) checkNamespace(view, namespace)
  const { namespaces = [view.resource.namespace] } = view.options
  return namespace ?? (namespaces.length === 1 ? namespaces[0]! : '')
}

/** One index per snapshot, so that a table with a hook in each row does not take quadratic time. */
const indexes = new WeakMap<readonly KubeObject[], ReadonlyMap<string, KubeObject>>()

export function findObject<T extends KubeObject>(items: readonly T[], namespace: string, name: string): T | undefined {
  const index = indexes.getOrInsertComputed(items, () => new Map(items.map((object) => [storeKey(object), object])))
  return index.get(storeKey({ metadata: { namespace, name } })) as T | undefined
}

/** Returns an error if a lookup omits the namespace of a namespaced object. Such a lookup could never succeed. */
export function missingNamespace(
  items: readonly KubeObject[],
  namespace: string,
  name?: string,
): TypeError | undefined {
  if (namespace || !name || !items[0]?.metadata?.namespace) return undefined
  return new TypeError(`The view spans namespaces; pass { namespace } to select ${describeValue(name)}`)
}
