import { clearInterval, setInterval } from 'node:timers'
import { abortable } from '../../lib/deadline.ts'

/** A bearer token, a client certificate, or both. */
export interface Credential {
  readonly token?: string | undefined
  readonly cert?: string | undefined
  readonly key?: string | undefined
  /** Milliseconds since the epoch. Default: it lasts until the server rejects it. */
  readonly expiresAt?: number | undefined
}

export type CredentialProvider = () => Promise<Credential>
export type Warn = (message: string) => void

/** How often client-go reads a token file again. */
export const RELOAD_PERIOD_MS = 60_000

/** Keeps a credential until it expires or is rejected. Concurrent callers share one call to the provider. */
export class CredentialCache {
  readonly #provider: CredentialProvider
  #current: Credential | undefined
  #pending: Promise<Credential> | undefined

  constructor(provider: CredentialProvider) {
    this.#provider = provider
  }

  async get(signal: AbortSignal | undefined): Promise<Credential> {
    if (this.#current && Date.now() < (this.#current.expiresAt ?? Infinity)) return this.#current
    this.#pending ??= this.#provider()
      .then((credential) => (this.#current = expiringIfEmpty(credential)))
      .finally(() => (this.#pending = undefined))
    // A login continues after a caller gives up, but only waiting callers keep the process alive.
    const keepAlive = setInterval(() => {}, 60_000)
    return abortable(this.#pending, signal).finally(() => clearInterval(keepAlive))
  }

  /** Does nothing if `rejected` has already been replaced, so a late 401 does not cause another login. */
  invalidate(rejected: Credential): void {
    if (this.#current === rejected) this.#current = undefined
  }
}

/** Anonymous requests usually get a 403, so no 401 would prompt a reload after the user logs in. */
function expiringIfEmpty(credential: Credential): Credential {
  return credential.token || credential.cert ? credential : { expiresAt: Date.now() + RELOAD_PERIOD_MS }
}
