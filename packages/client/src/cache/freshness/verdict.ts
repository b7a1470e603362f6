/** Whether a store reflects a fact, which is something that a session has learned from a response. */
export type Verdict =
  /** The store reflects the fact, and always will. */
  | 'met'
  /** The store reflects the fact now, but a late event may still add an older version of the object. */
  | 'met-for-now'
  /** The watch may never deliver an event that confirms the fact, so a request is needed. */
  | 'undecided'
  /** The watch is certain to deliver an event that changes the verdict. */
  | 'due'

/** `due` outranks `undecided`, so a read waits first: the expected event may make a request unnecessary. */
const RANKS: Readonly<Record<Verdict, number>> = { met: 0, 'met-for-now': 1, undecided: 2, due: 3 }

export function worstOf(a: Verdict, b: Verdict): Verdict {
  return RANKS[b] > RANKS[a] ? b : a
}

export function isFresh(verdict: Verdict): boolean {
  return verdict === 'met' || verdict === 'met-for-now'
}
