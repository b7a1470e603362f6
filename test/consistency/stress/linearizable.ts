/** A read or write of one object, which may overlap with other operations. */
export interface Operation<State> {
  /** The logical time of the call. `returned` is the time of the response, or `Infinity` if the outcome is unknown. */
  readonly called: number
  readonly returned: number
  /** Returns the state after the operation, or `undefined` if its response is impossible in the given state. */
  readonly step: (state: State) => { readonly state: State } | undefined
}

interface Branch<State> {
  readonly state: State
  /** All operations before this index have been applied. */
  readonly from: number
  /** A bit mask of the later operations that have been applied. Bit 0 is the index `from`. */
  readonly ahead: bigint
}

/**
 * Whether some order of the operations explains their responses, with each taking effect atomically between its call
 * and its return. Uses Wing and Gong's search with memoization, as Porcupine does. Returns `undefined` if the search
 * exceeds `limit` states.
 */
export function isLinearizable<State extends string | undefined>(
  initial: State,
  operations: readonly Operation<State>[],
  limit: number = 200_000,
): boolean | undefined {
  const all = operations.toSorted((a, b) => a.called - b.called)
  const seen = new Set<string>()
  const branches: Branch<State>[] = [{ state: initial, from: 0, ahead: 0n }]
  for (let branch = branches.pop(); branch; branch = branches.pop()) {
    if (branch.from === all.length) return true
    if (seen.size > limit) return undefined
    for (const i of possibleNext(all, branch)) {
      const next = all[i]!.step(branch.state)
      if (!next) continue
      let { from, ahead } = branch
      for (ahead |= 1n << BigInt(i - from); ahead & 1n; ahead >>= 1n) from++
      const place = `${from} ${ahead} ${next.state}`
      if (seen.has(place)) continue
      seen.add(place)
      branches.push({ state: next.state, from, ahead })
    }
  }
  return false
}

/**
 * Returns the indexes of the operations that can come next: those called before any remaining operation returned. They
 * are sorted so that the search tries the earliest return first.
 */
function possibleNext(
  all: readonly Pick<Operation<string>, 'called' | 'returned'>[],
  { from, ahead }: Branch<unknown>,
): number[] {
  const possible: number[] = []
  let end = Infinity
  for (let i = from, rest = ahead; i < all.length && all[i]!.called < end; i++, rest >>= 1n) {
    if (rest & 1n) continue
    possible.push(i)
    end = Math.min(end, all[i]!.returned)
  }
  return possible.sort((a, b) => all[b]!.returned - all[a]!.returned)
}
