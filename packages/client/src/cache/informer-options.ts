import type { Selection } from '../api/resource/resource-client.ts'
import { type Rule, type Rules, duration, ofType, withMethods } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { parseShardSelector } from '../protocol/shard-selector.ts'
import type { Selectors } from '../session/tracker/facts.ts'
import type { IndexFunction } from './store/indexes.ts'

/** Options of an {@link Informer}. */
export interface InformerOptions<T> extends Selection {
  /** Index functions by name, for `store.byIndex`. */
  readonly indexes?: Readonly<Record<string, IndexFunction<T>>>
  /**
   * Runs on each object before it is stored, usually to drop fields. It changes its argument or returns a replacement.
   * The name, namespace, uid and resourceVersion are always kept.
   */
  transform?(object: T): T | void
  /** Requests and stores only each object's metadata, without `managedFields`. Default false. */
  readonly metadataOnly?: boolean
  /**
   * Whether to try a watch that streams the initial objects before falling back to a list. Default `auto`: yes, except
   * in browsers, which cannot read kube-apiserver 1.37's compression of that stream.
   *
   * If that watch fails, the informer lists in pages of 500 without reporting an error. Detecting a server that ignores
   * the request takes a minute, which `false` avoids.
   */
  readonly watchList?: 'auto' | boolean
  /** Milliseconds between lists that recover lost events. Only differences are emitted. Default 0: never. */
  readonly resyncMs?: number
  /** Stops the informer. */
  readonly signal?: AbortSignal
}

/** An internal option of views: objects are stored compactly, and a transform cannot remove the labels. */
export const IS_VIEW: unique symbol = Symbol('isView')

/** Accepts a string that `parse` accepts. The parser's own error says more than a rule's. */
export function selectorRule(parse: (selector: string) => unknown): Rule {
  const test = (value: unknown): boolean => {
    if (typeof value === 'string') parse(value)
    return typeof value === 'string'
  }
  return { expected: 'a string', test }
}

export const COLLECTION_RULES: Rules<Omit<InformerOptions<KubeObject>, 'signal'>> = {
  labelSelector: ofType('string'),
  fieldSelector: ofType('string'),
  shardSelector: selectorRule(parseShardSelector),
  indexes: {
    expected: 'an object of functions',
    test: (value) => typeof value === 'object' && Object.values(value ?? {}).every(ofType('function').test),
  },
  transform: ofType('function'),
  metadataOnly: ofType('boolean'),
  watchList: { expected: '"auto" or a boolean', test: (value) => value === 'auto' || typeof value === 'boolean' },
  resyncMs: duration,
}

export const INFORMER_RULES: Rules<InformerOptions<KubeObject>> = {
  ...COLLECTION_RULES,
  signal: withMethods('addEventListener'),
}

export function checkResource(owner: string, resource: unknown): void {
  if (withMethods('list').test(resource)) return
  throw new TypeError(`${owner}: expected a resource of a KubeClient, from kube.resource() or await kube.kind()`)
}

/** The selectors that are not empty. */
export function selectionOf({ labelSelector, fieldSelector, shardSelector }: Selectors): Selection {
  return Object.fromEntries(Object.entries({ labelSelector, fieldSelector, shardSelector }).filter(([, text]) => text))
}
