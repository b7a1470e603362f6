import { KVError } from '../kv.ts'
import { untilAborted } from './until-aborted.ts'

/** Credentials for etcd's password authentication (`etcdctl auth enable`). */
export interface EtcdUser {
  readonly name: string
  readonly password: string
}

/** The etcd auth token of a user. It is fetched on first use, and again after {@link AuthToken.forget}. */
export class AuthToken {
  readonly #authenticate: (() => Promise<string>) | undefined
  #token: Promise<string | undefined> | undefined

  /** @param authenticate fetches a new token; `undefined` if no user is configured */
  constructor(authenticate: (() => Promise<string>) | undefined) {
    this.#authenticate = authenticate
  }

  /** The token to send, if any. */
  async get(signal: AbortSignal): Promise<string | undefined> {
    if (this.#authenticate === undefined) return undefined
    this.#token ??= this.#fetch(this.#authenticate)
    return untilAborted(this.#token, signal)
  }

  /** Discards the token `stale`, unless it has already been replaced. The next `get` fetches a new one. */
  async forget(stale: string | undefined): Promise<void> {
    const current = this.#token
    if (current === undefined || (await current.catch(() => undefined)) !== stale) return
    if (this.#token === current) this.#token = undefined
  }

  async #fetch(authenticate: () => Promise<string>): Promise<string | undefined> {
    try {
      return await authenticate()
    } catch (error) {
      // Authentication is disabled in etcd, so continue without a token. etcd would reject a request that carries a
      // token.
      if (error instanceof KVError && error.message === 'etcdserver: authentication is not enabled') return undefined
      this.#token = undefined
      throw error
    }
  }
}
