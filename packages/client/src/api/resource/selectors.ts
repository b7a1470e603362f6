import { describeValue } from '../../lib/validate.ts'
import { LABEL_KEY, LABEL_VALUE } from '../../protocol/label-selector.ts'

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
  const terms = Object.entries(labels).map(([key, value]) => {
    if (LABEL_KEY.test(key) && typeof value === 'string' && LABEL_VALUE.test(value)) return `${key}=${value}`
    throw new TypeError(
      `Invalid label ${describeValue(key)}=${describeValue(value)}: use up to 63 letters, digits, "-", "_" or ".", starting and ending with a letter or digit`,
    )
  })
  return terms.join(',')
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
