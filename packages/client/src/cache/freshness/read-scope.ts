import { type Selectors, type Subject, keyOf } from '../../facts/facts.ts'

/** The part of a view that one read covers. */
export interface ReadScope extends Subject {
  /** A selector that applies in addition to the view's own. */
  readonly labelSelector?: string | undefined
}

export function scopeKey(scope: ReadScope): string {
  return `${keyOf(scope)}?${scope.labelSelector ?? ''}`
}

/** Combines the view's selectors with a read's own label selector, for the equivalent list request. */
export function selectorsOf(scope: ReadScope, { labelSelector, fieldSelector, shardSelector }: Selectors): Selectors {
  return { labelSelector: [labelSelector, scope.labelSelector].filter(Boolean).join(), fieldSelector, shardSelector }
}
