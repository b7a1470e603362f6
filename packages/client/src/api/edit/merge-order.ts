/*
 * Merges the order of a list, which matters in `env` and `initContainers`. Each pair of items has its own rule:
 *
 * - If only one side has both items, or both sides agree, that order holds.
 * - If one side has swapped them since the original, the swap holds.
 * - If each side has added one of them at the same place, theirs comes first.
 *
 * The sides disagree if no order satisfies every pair, or if both have added an item at different places.
 */

type Names = readonly string[]

export interface MergedOrder {
  /** Every name of either side. It is complete even if the sides disagree. */
  readonly names: Names
  readonly isAgreed: boolean
}

/** `mine` and `theirs` must contain only the items that the merged list keeps. */
export function mergeOrder(base: Names, mine: Names, theirs: Names): MergedOrder {
  const [inMine, inTheirs] = [new Set(mine), new Set(theirs)]
  const isShared = (name: string): boolean => inMine.has(name) && inTheirs.has(name)
  const myShared = mine.filter(isShared)
  const shared = orderShared(base.filter(isShared), myShared, theirs.filter(isShared))

  const names = new Set<string>()
  const sides = [theirs, mine].map((side) => ({ unvisited: side.toReversed(), passed: new Set<string>() }))
  let isAgreed = shared !== undefined
  // Before each shared item, and at the end, place the items that only one side has.
  for (const next of [...(shared ?? myShared), undefined]) {
    for (const { unvisited, passed } of sides) {
      // `passed` holds the shared items that this side has had already, and that are not placed yet.
      while (unvisited.length > 0 && (next === undefined || !passed.has(next))) {
        const name = unvisited.pop()!
        if (isShared(name)) passed.add(name)
        else {
          names.add(name)
          if (passed.size > 0) isAgreed = false
        }
      }
      if (next !== undefined) passed.delete(next)
    }
    if (next !== undefined) names.add(next)
  }
  return { names: [...names], isAgreed }
}

/** Orders the items that both sides have. Returns `undefined` if the sides disagree. */
function orderShared(base: Names, mine: Names, theirs: Names): Names | undefined {
  if (isSameOrder(mine, theirs) || isSameOrder(base, theirs)) return mine
  if (isSameOrder(base, mine)) return theirs
  const [inBase, inMine, inTheirs] = [comparatorOf(base), comparatorOf(mine), comparatorOf(theirs)]
  const compare = (a: string, b: string): number => {
    if (inMine(a, b) === inTheirs(a, b)) return inMine(a, b)
    // One side has swapped the pair. This is 0 if the original lacks one of them.
    return -inBase(a, b)
  }
  // The rules may form a cycle, which sorting does not notice.
  const sorted = mine.toSorted(compare)
  return sorted.every((a, index) => sorted.slice(index + 1).every((b) => compare(a, b) < 0)) ? sorted : undefined
}

/** Returns a function that gives -1 if `a` precedes `b`, 1 if it follows, and 0 if the list lacks either. */
function comparatorOf(names: Names): (a: string, b: string) => number {
  const positions = new Map(names.map((name, index) => [name, index]))
  return (a, b) => (positions.has(a) && positions.has(b) ? Math.sign(positions.get(a)! - positions.get(b)!) : 0)
}

function isSameOrder(a: Names, b: Names): boolean {
  return a.length === b.length && a.every((name, index) => name === b[index])
}
