/** Something that was done to an object by somebody who was not alone. */
export interface Operation<State> {
  /** When it was asked for and when it was answered, on one scale; `Infinity`: it may still happen. */
  readonly called: number
  readonly returned: number
  /** The state that it leaves; `undefined` when it cannot have been answered so in that state. */
  readonly step: (state: State) => { readonly state: State } | undefined
}

interface Branch<State> {
  readonly state: State
  /** All operations before this one have happened. */
  readonly from: number
  /** Those that have happened after it, as bits counted from `from`. */
  readonly ahead: bigint
}

/**
 * Whether there is an order in which operations explain their answers, each taking effect at once between its call and
 * its return: the search of Wing and Gong, which knows where it has been, as Porcupine does. `undefined`: it was given up
 * after `limit` steps.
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

/** What may happen next: all that was asked for before anything else returned. What returned first is tried first. */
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
