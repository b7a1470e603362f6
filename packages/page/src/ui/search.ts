import { parseLabelSelector, type LabelMatcher, type Labels } from '../../../client/src/api/values/label-selector.ts'

/** A key alone is a valid selector too, but the user means it as a word. */
const HAS_OPERATOR = /[=!(<>]/

/**
 * Returns the items whose text contains every typed word, ignoring order and case.
 *
 * @param labelsOf if given, the whole filter or any word of it can be a label selector instead
 */
export function search<Item>(
  items: readonly Item[],
  typed: string,
  textOf: (item: Item) => string,
  labelsOf?: (item: Item) => Labels | undefined,
): readonly Item[] {
  const terms = labelsOf && selectorOf(typed) ? [typed] : typed.split(/\s+/).filter(Boolean)
  if (terms.length === 0) return items
  const tests = terms.map((term) => (labelsOf && selectorOf(term)) ?? term.toLowerCase())
  return items.filter((item) => {
    const text = textOf(item).toLowerCase()
    return tests.every((test) => (typeof test === 'string' ? text.includes(test) : test(labelsOf!(item))))
  })
}

function selectorOf(text: string): LabelMatcher | undefined {
  try {
    return HAS_OPERATOR.test(text) ? parseLabelSelector(text) : undefined
  } catch {
    return undefined
  }
}
