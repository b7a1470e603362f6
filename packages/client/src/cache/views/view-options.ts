import type { ReadAttributes } from '../../api/access/access-review.ts'
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { findTransport } from '../../api/transport/transport.ts'
import type { CallLimits } from '../../lib/deadline.ts'
import { type Rules, atLeast, describeValue, ofType, validateOptions, withMethods } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { parseLabelSelector } from '../../protocol/label-selector.ts'
import type { Selectors } from '../../session/tracker/facts.ts'
import type { FreshReadSession } from '../../session/fresh-read-session.ts'
import { type ReadScope, selectorsOf } from '../freshness/read-scope.ts'
import { COLLECTION_RULES, type InformerOptions, selectorRule } from '../informer-options.ts'

/** Options of `KubeCache.of`. Views share an informer only if their functions are the same objects. */
export interface ViewOptions<T> extends Omit<InformerOptions<T>, 'signal'> {
  /** Watches each of these namespaces, for callers that may not watch all. Default: the resource's namespace. */
  readonly namespaces?: readonly string[]
  /**
   * Watches each namespace whose labels match this selector, for as long as they do. It replaces the resource's
   * namespace, and needs the verbs `list` and `watch` on namespaces. For a cluster-scoped resource, reads reject with a
   * `TypeError`.
   *
   * The objects of other namespaces count as absent. If a matching namespace is forbidden, reads and waits that cover
   * it reject, and the snapshot has the other namespaces' objects and an `error`.
   *
   * @example
   * ```ts
   * const managed = cache.of(pods, { namespaceSelector: 'example.com/managed=true' })
   * ```
   */
  readonly namespaceSelector?: string
}

/** Options of a cached read. */
export interface CachedReadOptions extends CallLimits {
  /** One of the view's namespaces. `get` needs it if the view has several or all. */
  readonly namespace?: string | undefined
  /**
   * The read is also as fresh as this session. It still uses the credentials of the view's client.
   *
   * When the session exceeds its `maxObjects`, it keeps the details of only the newest eighth. The others may then cost
   * one request.
   */
  readonly session?: FreshReadSession | undefined
  /**
   * Reads on behalf of a client from `kube.with()`. The read is as fresh as that client's session, and rejects with 403
   * unless an access review allows its user the same read. A revoked permission lasts up to five seconds.
   *
   * An explicit `undefined` is an error, so that a missing user never reads with the view's own permissions.
   */
  readonly as?: KubeSender
}

/** Options of a cached list. */
export interface CachedListOptions extends CachedReadOptions {
  /** Narrows the view's selection in memory. */
  readonly labelSelector?: string | undefined
  /** Narrows the view's selection in memory. If the read goes to the server, it still requests the view's whole shard. */
  readonly shardSelector?: string | undefined
}

export const VIEW_RULES: Rules<ViewOptions<KubeObject>> = {
  ...COLLECTION_RULES,
  namespaces: {
    expected: 'an array of namespace names, none of them empty',
    test: (value) => Array.isArray(value) && value.every((name) => typeof name === 'string' && name !== ''),
  },
  namespaceSelector: selectorRule(parseLabelSelector),
}

export const READ_RULES: Rules<CachedReadOptions> = {
  namespace: ofType('string'),
  session: { ...withMethods('toToken'), expected: 'a FreshReadSession' },
  as: { ...withMethods('request', 'stream'), expected: 'a KubeClient' },
  signal: withMethods('addEventListener'),
  timeoutMs: { ...atLeast(-Infinity), expected: 'a number of milliseconds' },
}

export const LIST_RULES: Rules<CachedListOptions> = {
  ...READ_RULES,
  labelSelector: ofType('string'),
  shardSelector: ofType('string'),
}

/** Like `validateOptions`, but also refuses options that leave the reader in doubt. */
export function validateRead<O extends CachedReadOptions>(owner: string, options: O | undefined, rules: Rules<O>): O {
  // A client has a `namespace` and a `session`, so it would pass as options and read without its user's review.
  if (options && findTransport(options as unknown as KubeSender)?.identity) {
    throw new TypeError(`${owner}: expected options, got a user's client; pass it as { as: client }`)
  }
  const checked = validateOptions(owner, options, rules)
  if (options && 'as' in options && !checked.as) {
    throw new TypeError(
      `${owner}: option "as" is undefined; pass the user's client, or omit the option to read as the view's own`,
    )
  }
  if (checked.as && checked.session && checked.session !== checked.as.session) {
    throw new TypeError(`${owner}: options "as" and "session" name different sessions; pass the session to kube.with()`)
  }
  return checked
}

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

export function namespaceRequired({ resource }: ViewScope, name: string): TypeError {
  return new TypeError(`A namespace is required for ${resource.name}: call get(${describeValue(name)}, { namespace })`)
}

/** The live read that would return the same objects as a cached read. */
export function readAttributes(
  { resource, options }: { readonly resource: { apiVersion: string; name: string }; readonly options: Selectors },
  scope: ReadScope,
): ReadAttributes {
  const { namespace, name } = scope
  const [version = '', group = ''] = resource.apiVersion.split('/').toReversed()
  const target = { group, version, resource: resource.name, namespace }
  if (name) return { ...target, verb: 'get', name }
  const { labelSelector, fieldSelector } = selectorsOf(scope, options)
  return { ...target, verb: 'list', labelSelector, fieldSelector }
}
