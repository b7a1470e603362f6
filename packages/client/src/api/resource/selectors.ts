import { describeValue, isRecord } from '../../lib/validate.ts'
import { LABEL_KEY, LABEL_VALUE } from '../values/label-selector.ts'

const FIELD_PATH = /^[\w.-]+$/

/**
 * Builds a `labelSelector` that requires all the given labels.
 *
 * @throws TypeError for an invalid key or value: label selectors have no escape syntax
 * @example
 * ```ts
 * const { items } = await pods.list({ labelSelector: matchLabels({ app: 'web' }) }).all()
 * ```
 */
export function matchLabels(labels: Readonly<Record<string, string>>): string {
  if (labels === undefined || labels === null) {
    throw new TypeError(
      `matchLabels: expected labels, got ${labels}. A Service without a selector selects no pods, so list none`,
    )
  }
  const terms = Object.entries(labels).map(([key, value]) => {
    if (LABEL_KEY.test(key) && typeof value === 'string' && LABEL_VALUE.test(value)) return `${key}=${value}`
    if (/^match(Labels|Expressions)$/.test(key) && typeof value !== 'string') {
      throw new TypeError(`Invalid label "${key}": this is a label selector, so pass it to matchSelector()`)
    }
    throw new TypeError(
      `Invalid label ${describeValue(key)}=${describeValue(value)}: use up to 63 letters, digits, "-", "_" or ".", starting and ending with a letter or digit`,
    )
  })
  return terms.join(',')
}

/**
 * Builds a `labelSelector` from the selector of a Deployment, Job, NetworkPolicy or similar object, including its
 * `matchExpressions`. As in Kubernetes, the empty selector `{}` selects every object.
 *
 * A Service's selector is a plain map of labels. Pass it to {@link matchLabels} instead.
 *
 * @throws TypeError for an invalid selector, because omitting a part would select more. It also throws for `undefined`
 * and `null`, which select nothing in Kubernetes and have no string form
 * @example
 * ```ts
 * const { items } = await pods.list({ labelSelector: matchSelector(deployment.spec?.selector) }).all()
 * ```
 */
export function matchSelector(
  selector:
    | {
        readonly matchLabels?: Readonly<Record<string, string>> | null | undefined
        readonly matchExpressions?:
          | readonly {
              readonly key: string
              readonly operator: string
              readonly values?: readonly string[] | null | undefined
            }[]
          | null
          | undefined
      }
    | null
    | undefined,
): string {
  if (!isRecord(selector)) {
    throw invalidSelector(`expected a selector such as deployment.spec.selector, got ${describeValue(selector)}`)
  }
  const unknown = Object.keys(selector).find((key) => key !== 'matchLabels' && key !== 'matchExpressions')
  if (unknown !== undefined) {
    throw invalidSelector(
      `unknown field ${describeValue(unknown)}; expected matchLabels or matchExpressions. For a map of labels, such as a Service's selector, use matchLabels()`,
    )
  }
  const labels = selector.matchLabels ?? {}
  const expressions = selector.matchExpressions ?? []
  if (!isRecord(labels)) throw invalidSelector(`matchLabels must be a plain object, got ${describeValue(labels)}`)
  if (!Array.isArray(expressions)) {
    throw invalidSelector(`matchExpressions must be an array, got ${describeValue(expressions)}`)
  }
  return [matchLabels(labels), ...Array.from(expressions, expressionTerm)].filter(Boolean).join(',')
}

function expressionTerm(expression: unknown, index: number): string {
  const { key, operator, values: given } = Object(expression) as Record<string, unknown>
  const invalid = (problem: string): TypeError => invalidSelector(`matchExpressions[${index}]: ${problem}`)
  if (typeof key !== 'string' || !LABEL_KEY.test(key)) throw invalid(`expected a label key, got ${describeValue(key)}`)
  const values = given ?? []
  if (!Array.isArray(values)) throw invalid(`values must be an array, got ${describeValue(values)}`)
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (values.length > 0) throw invalid(`${operator} takes no values; remove them, or use In or NotIn`)
    return operator === 'Exists' ? key : `!${key}`
  }
  if (operator !== 'In' && operator !== 'NotIn') {
    throw invalid(`the operator must be In, NotIn, Exists or DoesNotExist, got ${describeValue(operator)}`)
  }
  // Reject an empty list, because the server would read `key in ()` as a match for the empty string.
  if (values.length === 0) throw invalid(`${operator} needs at least one value`)
  for (const value of values) {
    if (typeof value !== 'string' || !LABEL_VALUE.test(value)) {
      throw invalid(`expected a label value, got ${describeValue(value)}`)
    }
  }
  // Deduplicate and sort, so that an empty value comes first. The server's parser may reject it in other positions.
  return `${key} ${operator.toLowerCase()} (${[...new Set<string>(values)].sort().join(',')})`
}

function invalidSelector(problem: string): TypeError {
  return new TypeError(`matchSelector: ${problem}`)
}

/**
 * Builds a `fieldSelector` that requires all the given fields, escaping the values.
 *
 * @example
 * ```ts
 * const { items } = await pods.list({ fieldSelector: matchFields({ 'spec.nodeName': 'node-1' }) }).all()
 * ```
 */
export function matchFields(fields: Readonly<Record<string, string>>): string {
  const terms = Object.entries(fields).map(([path, value]) => {
    if (FIELD_PATH.test(path) && typeof value === 'string') return `${path}=${value.replace(/[\\,=]/g, '\\$&')}`
    throw new TypeError(
      `Invalid field ${describeValue(path)}=${describeValue(value)}: expected a path such as "spec.nodeName" and a string`,
    )
  })
  return terms.join(',')
}
