import { FieldSelector, type FieldSet } from '../apimachinery/field-selector.ts'
import { checkOptionNames, type OptionNames } from '../apimachinery/options.ts'
import { LabelSelector, type LabelSet } from '../apimachinery/label-selector.ts'
import type { ShardSelector } from '../apimachinery/shard-selector.ts'
import type { KubeObject } from '../apimachinery/types.ts'

/** An object's labels and selectable fields. */
export interface ObjectAttributes {
  readonly labels: LabelSet | undefined
  readonly fields: FieldSet
}

/** Returns an object's labels and selectable fields (`pkg/storage: AttrFunc`). Throws if they cannot be read. */
export type GetAttributes<T extends KubeObject = KubeObject> = (object: T) => ObjectAttributes

/** Attributes of a cluster-scoped object that has no selectable fields of its own. */
export function defaultClusterScopedAttributes(object: KubeObject): ObjectAttributes {
  const { labels, name = '' } = object.metadata
  return { labels, fields: { 'metadata.name': name } }
}

/** Attributes of a namespaced object that has no selectable fields of its own. */
export function defaultNamespaceScopedAttributes(object: KubeObject): ObjectAttributes {
  const { labels, name = '', namespace = '' } = object.metadata
  return { labels, fields: { 'metadata.name': name, 'metadata.namespace': namespace } }
}

/** An index that can serve a predicate, and the value to look up. */
export interface MatchValue {
  readonly indexName: string
  readonly value: string
}

/** Name of the index over a label. */
export function labelIndex(label: string): string {
  return `l:${label}`
}

/** Name of the index over a field. */
export function fieldIndex(field: string): string {
  return `f:${field}`
}

/** Options of a {@link SelectionPredicate}. The defaults match everything, without a limit. */
export interface SelectionPredicateOptions {
  readonly label?: LabelSelector
  readonly field?: FieldSelector
  readonly getAttributes?: GetAttributes
  readonly indexLabels?: readonly string[]
  readonly indexFields?: readonly string[]
  /** Page size; 0 or less means no limit. */
  readonly limit?: number
  /** Continue token. */
  readonly continue?: string
  readonly allowWatchBookmarks?: boolean
  /** Selects only the objects in certain shards (feature gate ShardedListAndWatch). */
  readonly shard?: ShardSelector | undefined
}

const optionNames: OptionNames<SelectionPredicateOptions> = {
  label: true,
  field: true,
  getAttributes: true,
  indexLabels: true,
  indexFields: true,
  limit: true,
  continue: true,
  allowWatchBookmarks: true,
  shard: true,
}

/** The selectors and pagination of a list or watch (`pkg/storage/selection_predicate.go: SelectionPredicate`). */
export class SelectionPredicate {
  readonly label: LabelSelector
  readonly field: FieldSelector
  readonly getAttributes: GetAttributes
  readonly indexLabels: readonly string[]
  readonly indexFields: readonly string[]
  readonly limit: number
  readonly continue: string
  readonly allowWatchBookmarks: boolean
  readonly shard: ShardSelector | undefined
  /** Whether the predicate matches every object, in which case labels and fields need not be read. */
  readonly empty: boolean

  constructor(options: SelectionPredicateOptions = {}) {
    checkOptionNames('SelectionPredicate', options, optionNames)
    const { label, field } = options
    // A JavaScript caller can pass a selector as a string.
    this.label = typeof label === 'string' ? LabelSelector.parse(label) : (label ?? LabelSelector.everything)
    this.field = typeof field === 'string' ? FieldSelector.parse(field) : (field ?? FieldSelector.everything)
    this.getAttributes = options.getAttributes ?? defaultNamespaceScopedAttributes
    this.indexLabels = options.indexLabels ?? []
    this.indexFields = options.indexFields ?? []
    this.limit = options.limit ?? 0
    this.continue = options.continue ?? ''
    this.allowWatchBookmarks = options.allowWatchBookmarks ?? false
    this.shard = options.shard
    this.empty = this.label.empty && this.field.empty && this.shard === undefined
  }

  static readonly everything: SelectionPredicate = new SelectionPredicate()

  /** Returns a copy of this predicate with the given options replaced. */
  with(changes: SelectionPredicateOptions): SelectionPredicate {
    const { empty: _empty, ...options } = this
    return new SelectionPredicate({ ...options, ...changes })
  }

  matches(object: KubeObject): boolean {
    if (this.empty) return true
    const { labels, fields } = this.getAttributes(object)
    return this.matchesShard(object) && this.matchesAttributes(labels, fields)
  }

  /** Tests precomputed attributes against the label and field selectors. */
  matchesAttributes(labels: LabelSet | undefined, fields: FieldSet): boolean {
    return this.empty || (this.label.matches(labels) && this.field.matches(fields))
  }

  /** Whether an object is in a selected shard. */
  matchesShard(object: KubeObject): boolean {
    return this.shard === undefined || this.shard.matches(object)
  }

  /**
   * Returns the exact `metadata.name` that the field selector requires. Returns `undefined` if it requires none, or if
   * the request has a continue token.
   */
  matchesSingle(): string | undefined {
    return this.continue === '' ? this.field.requiresExactMatch('metadata.name') : undefined
  }

  /**
   * Returns the exact `metadata.namespace` that the field selector requires. Returns `undefined` if it requires none,
   * or if the request has a continue token.
   */
  matchesSingleNamespace(): string | undefined {
    return this.continue === '' ? this.field.requiresExactMatch('metadata.namespace') : undefined
  }

  /**
   * Returns the index lookups that can serve this predicate. Any one of them is enough to find all matching objects.
   *
   * @param namespace the request's namespace, or `''` for all namespaces
   */
  matcherIndex(namespace: string = ''): MatchValue[] {
    const result: MatchValue[] = []
    for (const field of this.indexFields) {
      const value = this.field.requiresExactMatch(field)
      if (value !== undefined) result.push({ indexName: fieldIndex(field), value })
      else if (field === 'metadata.namespace' && namespace !== '') {
        result.push({ indexName: fieldIndex(field), value: namespace })
      }
    }
    for (const label of this.indexLabels) {
      const value = this.label.requiresExactMatch(label)
      if (value !== undefined) result.push({ indexName: labelIndex(label), value })
    }
    return result
  }
}
