import { KVError } from '../kv.ts'
import { untilAborted } from './until-aborted.ts'

/** Credentials for etcd's password authentication (`etcdctl auth enable`). */
export interface EtcdUser {
  readonly name: string
  readonly password: string
}

/** What a user and password are exchanged for; asked for when first needed, and again when it is forgotten. */
export class AuthToken {
  readonly #authenticate: (() => Promise<string>) | undefined
  #token: Promise<string | undefined> | undefined

  /** @param authenticate gets a new one; `undefined` where there is no user, and so no token */
  constructor(authenticate: (() => Promise<string>) | undefined) {
    this.#authenticate = authenticate
  }

  /** The token to send, if any. */
  async get(signal: AbortSignal): Promise<string | undefined> {
    if (this.#authenticate === undefined) return undefined
    this.#token ??= this.#fetch(this.#authenticate)
    return untilAborted(this.#token, signal)
  }

  /** Gets a new one next time, unless that has happened since `stale` was given out. */
  async forget(stale: string | undefined): Promise<void> {
    const current = this.#token
    if (current === undefined || (await current.catch(() => undefined)) !== stale) return
    if (this.#token === current) this.#token = undefined
  }

  async #fetch(authenticate: () => Promise<string>): Promise<string | undefined> {
    try {
      return await authenticate()
    } catch (error) {
      // A cluster that asks nobody who he is wants no token either.
      if (error instanceof KVError && error.message === 'etcdserver: authentication is not enabled') return undefined
      this.#token = undefined
      throw error
    }
  }
}
