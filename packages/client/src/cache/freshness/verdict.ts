/** How a store relates to a fact. */
export type Verdict =
  /** The store reflects the fact, and always will. */
  | 'met'
  /** It does now, but a late event may still add an older version. */
  | 'met-for-now'
  /** The watch may never deliver anything, so the server must be asked. */
  | 'undecided'
  /** The watch is certain to deliver an event that changes the verdict. */
  | 'due'

/** `due` ranks last, because the event that it waits for may also decide the rest without a request. */
const RANKS: Readonly<Record<Verdict, number>> = { met: 0, 'met-for-now': 1, undecided: 2, due: 3 }

export function worstOf(a: Verdict, b: Verdict): Verdict {
  return RANKS[b] > RANKS[a] ? b : a
}

export function isFresh(verdict: Verdict): boolean {
  return verdict === 'met' || verdict === 'met-for-now'
}
