// The format in which a build's behaviour is recorded.

export interface Observation {
  readonly operation: string
  readonly settings: string
  /** Such as `408 once`, or `NO_FAILURE`. */
  readonly failure: string
  /** The request or time at which the failure begins. */
  readonly start: string
  /** Compared exactly, by paths such as `error.code`. */
  readonly facts: Readonly<Record<string, string>>
  /** Compared coarsely. */
  readonly amounts: Readonly<Record<'ms' | 'requests' | 'writes', number>>
}

export const NO_FAILURE = 'no failure'

/** The name that filters and permitted differences match. */
export function caseName({ operation, settings, failure, start }: Omit<Observation, 'facts' | 'amounts'>): string {
  return `${operation}; ${settings}; ${failure}${start && `; from ${start}`}`
}
