// The format in which a build's behaviour is recorded.

export interface Observation {
  readonly operation: string
  readonly settings: string
  /** The name of the injected failure, such as `408 once`, or {@link NO_FAILURE}. */
  readonly failure: string
  /** The request or time at which the failure begins. */
  readonly start: string
  /** The values that must be equal between builds, by paths such as `error.code`. */
  readonly facts: Readonly<Record<string, string>>
  /** The measurements that need only be similar between builds. */
  readonly amounts: Readonly<Record<'ms' | 'requests' | 'writes', number>>
}

export const NO_FAILURE = 'no failure'

/** Returns a case's name, against which filters and the list of permitted differences are matched. */
export function caseName({ operation, settings, failure, start }: Omit<Observation, 'facts' | 'amounts'>): string {
  return `${operation}; ${settings}; ${failure}${start && `; from ${start}`}`
}
