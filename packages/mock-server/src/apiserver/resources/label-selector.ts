import { LabelRequirement, LabelSelector, type LabelOperator, type LabelSet } from '@freshread/core'
import { listAt, mapAt, stringAt, stringsAt } from './fields.ts'

/** The structured form of a label selector (`meta/v1: LabelSelector`). */
export interface LabelSelectorFields {
  readonly matchLabels?: LabelSet
  readonly matchExpressions?: readonly {
    readonly key: string
    readonly operator: string
    readonly values?: readonly string[]
  }[]
}

const OPERATORS: ReadonlyMap<string, LabelOperator> = new Map([
  ['In', 'in'],
  ['NotIn', 'notin'],
  ['Exists', 'exists'],
  ['DoesNotExist', '!'],
  // Validation allows the `Gt` and `Lt` operators only in node selectors.
  ['Gt', 'gt'],
  ['Lt', 'lt'],
])

/** Converts a structured selector (`metav1.LabelSelectorAsSelector`). Returns `undefined` for an unknown operator. */
export function toLabelSelector(selector: LabelSelectorFields | undefined): LabelSelector | undefined {
  const labels = Object.entries(mapAt(selector, 'matchLabels'))
  const requirements = labels.map(([key, value]) => LabelRequirement.unchecked(key, '=', [value]))
  for (const expression of listAt(selector, 'matchExpressions')) {
    const operator = OPERATORS.get(stringAt(expression, 'operator'))
    if (operator === undefined) return undefined
    requirements.push(
      LabelRequirement.unchecked(stringAt(expression, 'key'), operator, stringsAt(expression, 'values')),
    )
  }
  return new LabelSelector(requirements)
}

/**
 * Whether the labels match a selector. A missing or invalid selector matches nothing. An empty selector matches
 * everything.
 */
export function matchesSelector(selector: LabelSelectorFields | undefined, labels?: LabelSet): boolean {
  if (!selector) return false
  return toLabelSelector(selector)?.matches(labels) ?? false
}
