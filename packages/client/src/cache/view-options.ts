import type { CallLimits } from '../lib/deadline.ts'
import { type Rules, atLeast, describeValue, ofType, withMethods } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import { COLLECTION_RULES, type InformerOptions } from './informer-options.ts'

/** Options of `KubeCache.of`. Views share an informer only if their functions are the same objects. */
export interface ViewOptions<T> extends Omit<InformerOptions<T>, 'signal'> {
  /** Watches each of these namespaces, for callers that may not watch all. Default: the resource's namespace. */
  readonly namespaces?: readonly string[]
}

/** Options of a cached read. */
export interface CachedReadOptions extends CallLimits {
  /** One of the view's namespaces. `get` needs it if the view has several or all. */
  readonly namespace?: string | undefined
  /**
   * The read is also as fresh as this session. It still uses the credentials of the view's client.
   *
   * The session remembers its last 500 to 1,000 responses and events, or fewer with a lower `maxObjects`. Beyond that,
   * the read lists the collection's metadata once.
   */
  readonly session?: FreshReadSession | undefined
}

/** Options of a cached list. */
export interface CachedListOptions extends CachedReadOptions {
  /** Narrows the view's selection in memory. */
  readonly labelSelector?: string | undefined
}

export const VIEW_RULES: Rules<ViewOptions<KubeObject>> = {
  ...COLLECTION_RULES,
  namespaces: {
    expected: 'an array of namespace names, none of them empty',
    test: (value) => Array.isArray(value) && value.every((name) => typeof name === 'string' && name !== ''),
  },
}

export const READ_RULES: Rules<CachedReadOptions> = {
  namespace: ofType('string'),
  session: { ...withMethods('toToken'), expected: 'a FreshReadSession' },
  signal: withMethods('addEventListener'),
  timeoutMs: { ...atLeast(-Infinity), expected: 'a number of milliseconds' },
}

export const LIST_RULES: Rules<CachedListOptions> = { ...READ_RULES, labelSelector: ofType('string') }

/** The parts of a view that select its namespaces. */
interface ViewScope {
  readonly resource: { readonly name: string; readonly namespace: string }
  readonly options: { readonly namespaces?: readonly string[] }
}

export function includesNamespace({ resource, options }: ViewScope, namespace: string): boolean {
  const { namespaces = [resource.namespace] } = options
  return namespaces.includes('') || namespaces.includes(namespace)
}

export function checkNamespace(view: ViewScope, namespace: string): void {
  if (includesNamespace(view, namespace)) return
  throw new TypeError(
    `This view of ${view.resource.name} does not include the namespace ${describeValue(namespace)}; add it to the "namespaces" option of cache.of()`,
  )
}
