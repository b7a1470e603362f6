// Deprecated members of public interfaces. This file has only types, so any layer may import it.

export interface DeprecatedRequestOptions {
  /** @deprecated Use `maxWaitMs`. */
  readonly deadlineMs?: number
}

export interface DeprecatedSessionOptions extends DeprecatedRequestOptions {
  /** @deprecated Use `maxObjects`. */
  readonly maxOwnObjects?: number
}

export interface DeprecatedThrottleDetails {
  /** @deprecated Always false: a disruption budget's 429 is not throttling. */
  readonly disruptionBudget: boolean
}
