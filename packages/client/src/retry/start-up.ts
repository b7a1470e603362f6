/** kube-apiserver responds before it has loaded its RBAC rules. */
export const START_UP_MS = 10_000

/** Limits how long a starting server can explain a run of 403s, in case the denial is real. */
export class StartUpGrace {
  /** `undefined` until the first 403 of a run. */
  #endsAt: number | undefined

  /** @param isAvailable false if the first request must not be denied */
  constructor(isAvailable = true) {
    if (!isAvailable) this.#endsAt = -Infinity
  }

  /** Records a 403, and returns whether the time allows another attempt. */
  covers(now: number): boolean {
    return now < (this.#endsAt ??= now + START_UP_MS)
  }

  /** Records any other result. */
  renew(): void {
    this.#endsAt = undefined
  }
}
