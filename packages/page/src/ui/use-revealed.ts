import { useLayoutEffect } from 'preact/hooks'

/** Outside the components, so that a filter which the user typed after a selection outlives a change of tab. */
const seen = new WeakSet<object>()

/**
 * Clears a list's filter if it hides the row of a new selection, such as an object that the user has just created.
 *
 * @param selection identifies one act of selecting
 * @param row its row, as soon as the unfiltered list has one
 */
export function useRevealed<Row>(
  selection: object | undefined,
  row: Row | undefined,
  found: readonly Row[],
  clearFilter: () => void,
): void {
  useLayoutEffect(() => {
    if (selection === undefined || row === undefined || seen.has(selection)) return
    seen.add(selection)
    if (!found.includes(row)) clearFilter()
  })
}
