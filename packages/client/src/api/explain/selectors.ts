import { type Rule, isRecord } from '../../lib/validate.ts'

export const LABEL_SELECTOR_REMEDY =
  "Build the string with matchLabels({ app: 'web' }), or with matchSelector(deployment.spec.selector) for a selector that has matchLabels or matchExpressions"
const FIELD_SELECTOR_REMEDY = "Build the string with matchFields({ 'spec.nodeName': 'node-1' })"

const isString = (value: unknown): boolean => typeof value === 'string'

export const labelSelectorRule: Rule = { expected: 'a string', test: isString, remedy: LABEL_SELECTOR_REMEDY }
export const fieldSelectorRule: Rule = { expected: 'a string', test: isString, remedy: FIELD_SELECTOR_REMEDY }

/** For a selector that was sent as `[object Object]`. */
export function selectorRemedy({
  labelSelector,
  fieldSelector,
}: Readonly<Record<string, unknown>>): string | undefined {
  const hasObject = (selector: unknown): boolean => [selector].flat().some(isRecord)
  if (hasObject(labelSelector)) return `"labelSelector" must be a string, not an object. ${LABEL_SELECTOR_REMEDY}`
  return hasObject(fieldSelector)
    ? `"fieldSelector" must be a string, not an object. ${FIELD_SELECTOR_REMEDY}`
    : undefined
}
