import { parseLabelSelector, type Labels } from '../../../client/src/api/values/label-selector.ts'

/** Returns the test for a term that has a special meaning, or `undefined` for an ordinary word. */
export type Syntax<Item> = (term: string) => ((item: Item) => boolean) | undefined

/** A word, or a label selector with the spaces around its operators and in its sets. */
const TERM = /(?:\s+(?:not)?in\s*\([^)]*\)|\s*(?:[!=]?=|[<>,])\s*|!\s*|\S)+/g
/** A key alone is a valid selector too, but the user means it as a word. */
const HAS_OPERATOR = /[=!(<>]/

/** Returns the items whose text contains every typed word, ignoring order and case, and that pass every special term. */
export function search<Item>(
  items: readonly Item[],
  typed: string,
  textOf: (item: Item) => string,
  syntax?: Syntax<Item>,
): readonly Item[] {
  const tests = (typed.match(TERM) ?? [])
    .flatMap((term) => (syntax?.(term) ? [term] : term.trim().split(/\s+/)))
    .map((term) => syntax?.(term) ?? term.toLowerCase())
  if (tests.length === 0) return items
  return items.filter((item) => {
    const text = textOf(item).toLowerCase()
    return tests.every((test) => (typeof test === 'string' ? text.includes(test) : test(item)))
  })
}

/** Reads a term with an operator as a label selector. */
export function labelSelectors<Item>(labelsOf: (item: Item) => Labels | undefined): Syntax<Item> {
  return (term) => {
    if (!HAS_OPERATOR.test(term)) return undefined
    try {
      const matches = parseLabelSelector(term)
      return (item) => matches(labelsOf(item))
    } catch {
      return undefined
    }
  }
}
