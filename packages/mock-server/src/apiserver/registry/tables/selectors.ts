import { toLabelSelector, type LabelSelectorFields } from '../../resources/label-selector.ts'
import type { View } from '../../printers/view.ts'

/** Formats labels as `a=b,c=d`, or as `<none>` if there are none (`labels.FormatLabels`). */
export function formatLabels(labels: View): string {
  const text = labels.keys().map((key) => `${key}=${labels.at(key).string()}`)
  return text.length === 0 ? '<none>' : text.sort().join(',')
}

/** Formats a label selector, as in `a=b,c in (d,e),!f`. Returns `undefined` if the selector is invalid. */
export function selectorText(selector: View): string | undefined {
  return toLabelSelector(selector.value as LabelSelectorFields | undefined)?.toString()
}

/**
 * Formats a label selector for display, with `<none>` if it is empty and `<error>` if it is invalid
 * (`metav1.FormatLabelSelector`).
 */
export function formatLabelSelector(selector: View): string {
  const text = selectorText(selector)
  return text === undefined ? '<error>' : text === '' ? '<none>' : text
}

/** Formats a selector like the `String()` method of Go's `LabelSelector`. */
export function goLabelSelector(selector: View): string {
  const labels = selector
    .at('matchLabels')
    .keys()
    .map((key) => `${key}: ${selector.at('matchLabels', key).string()},`)
  const expressions = selector
    .at('matchExpressions')
    .list()
    .map((expression) => {
      const values = expression.at('values').strings().join(' ')
      return `LabelSelectorRequirement{Key:${expression.at('key').string()},Operator:${expression.at('operator').string()},Values:[${values}],},`
    })
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${expressions.join('')}},}`
}
