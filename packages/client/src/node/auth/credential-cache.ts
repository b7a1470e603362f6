import { createHash } from 'node:crypto'
import { clearInterval, setInterval } from 'node:timers'
import { abortable } from '../../lib/deadline.ts'
import { LruMap } from '../../lib/lru-map.ts'
import { jsonOf } from '../../lib/platform.ts'
import { sharedState } from '../../lib/shared-state.ts'

/** A bearer token, a client certificate, or both. */
export interface Credential {
  readonly token?: string | undefined
  /** Names the token's field or file in messages. */
  readonly tokenSource?: string
  readonly cert?: string | undefined
  readonly key?: string | undefined
  /** The expiry in milliseconds since the epoch. Default: the credential lasts until the server rejects it. */
  readonly expiresAt?: number | undefined
}

export type CredentialProvider = () => Promise<Credential>
export type Warn = (message: string) => void

/** How often client-go reads a token file again. */
export const RELOAD_PERIOD_MS = 60_000

const MAX_SHARED_LOGINS = 1000

const sharedLogins = sharedState('logins', () => new LruMap<object>(MAX_SHARED_LOGINS))

/** Returns the login state that all clients in this process with equal `settings` share. It starts empty. */
export function sharedLogin<State extends object>(settings: unknown): Partial<State> {
  const key = createHash('sha256').update(JSON.stringify(settings)).digest('base64')
  return sharedLogins.get(key) ?? sharedLogins.set(key, {})
}

export interface CacheState {
  current?: Credential | undefined
  pending?: Promise<Credential> | undefined
}

/** Keeps a credential until it expires or is rejected. Concurrent callers share one call to the provider. */
export class CredentialCache {
  readonly #provider: CredentialProvider
  readonly #findSharedState: (() => CacheState) | undefined
  #state: CacheState = {}

  /**
   * @param findSharedState returns a state object through which several caches share one credential. It is called
   * whenever a new credential is needed, synchronously before `provider`
   */
  constructor(provider: CredentialProvider, findSharedState?: () => CacheState) {
    this.#provider = provider
    this.#findSharedState = findSharedState
  }

  async get(signal: AbortSignal | undefined): Promise<Credential> {
    if (!this.#state.pending && !isUnexpired(this.#state.current))
      this.#state = this.#findSharedState?.() ?? this.#state
    const state = this.#state
    if (state.current && isUnexpired(state.current)) return state.current
    state.pending ??= this.#provider()
      .then((credential) => (state.current = expiringIfEmpty(credential)))
      .finally(() => (state.pending = undefined))
    // Keep the process alive while this caller waits. The login itself does not, because it can outlive its callers.
    const keepAlive = setInterval(() => {}, 60_000)
    return abortable(state.pending, signal).finally(() => clearInterval(keepAlive))
  }

  /** Discards a rejected credential. A newer credential is kept, so that a late 401 does not cause another login. */
  invalidate(rejected: Credential): void {
    if (this.#state.current === rejected) this.#state.current = undefined
  }
}

function isUnexpired(credential: Credential | undefined): boolean {
  return credential !== undefined && Date.now() < (credential.expiresAt ?? Infinity)
}

/** Returns a JWT's expiry in milliseconds since the epoch, or 0 for other tokens. The signature is not verified. */
export function tokenExpiry(token = ''): number {
  const [, payload = ''] = String(token).split('.')
  const claims = jsonOf(Buffer.from(payload, 'base64url')) as { exp?: number } | undefined
  return claims ? (claims.exp ?? Infinity) * 1000 : 0
}

/**
 * Gives an empty credential an expiry, so that the client notices a later login. Waiting for a 401 would not work,
 * because anonymous requests usually get a 403.
 */
function expiringIfEmpty(credential: Credential): Credential {
  return credential.token || credential.cert ? credential : { expiresAt: Date.now() + RELOAD_PERIOD_MS }
}
