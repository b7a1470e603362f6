/** How long a starting kube-apiserver may wrongly return 403. It serves requests before loading its RBAC rules. */
export const START_UP_MS = 10_000

/** Limits how long consecutive 403s are blamed on a starting server, because the denial may be real. */
export class StartUpGrace {
  /** When the grace period ends. It is `undefined` until a 403 starts the period. */
  #endsAt: number | undefined

  /** @param isAvailable if false, there is no grace period until `renew` is called, so an initial 403 is final */
  constructor(isAvailable = true) {
    if (!isAvailable) this.#endsAt = -Infinity
  }

  /**
   * Records a 403, and returns whether it falls within the grace period and may be retried.
   *
   * @param showsStart the 403 shows that its server is starting, so it has a grace period even if it is the first result
   */
  covers(now: number, showsStart = false): boolean {
    if (showsStart && this.#endsAt === -Infinity) this.renew()
    return now < (this.#endsAt ??= now + START_UP_MS)
  }

  /** Lets the next 403 start a new grace period. Call it after a result other than 403. */
  renew(): void {
    this.#endsAt = undefined
  }
}
