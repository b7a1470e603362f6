import { ownError } from '../../../lib/caller-stack.ts'
import { abortable } from '../../../lib/deadline.ts'
import { trackPreparation } from '../../../session/internal.ts'
import { doubtOf, rememberDoubt } from '../../../failures/write-outcome.ts'
import { addImpersonationHeader, isImpersonationHeader } from './identity-headers.ts'
import { KubeError } from '../../kube-error.ts'

/** A record, a `Headers` object, or name-value pairs. */
export type HeaderValues = Readonly<Record<string, string>> | Headers | readonly (readonly [string, string])[]

/** Returns the headers of one request. */
export type HeadersProvider = (context: {
  /** The server rejected the previous credentials with a 401: bypass any cache. */
  readonly refresh: boolean
  /** The request's signal. Absent for a refresh, which several requests may be waiting for. */
  readonly signal?: AbortSignal | undefined
}) => HeaderValues | Promise<HeaderValues>

/**
 * Pairs a client's `headers` option with its kubeconfig's impersonation headers. As with `kubectl --token`, an
 * `Authorization` header replaces the kubeconfig's credentials but not its impersonation. The impersonation headers are
 * kept out of the transport, so that `with({ token })` can remove them.
 */
export class KubeconfigHeaders {
  readonly given: HeaderValues | HeadersProvider
  readonly impersonation: () => Readonly<Record<string, string>>

  constructor(given: HeaderValues | HeadersProvider, impersonation: () => Readonly<Record<string, string>>) {
    this.given = given
    this.impersonation = impersonation
  }
}

/** How one request uses a {@link HeaderSource}. */
export interface HeaderUse {
  readonly isWrite?: boolean | undefined
  /** The result of an earlier {@link HeaderSource.load} for this request. */
  readonly loadedHeaders?: Record<string, string> | undefined
  readonly mayRefresh?: boolean | undefined
  /** Receives the headers with which the request is sent again after a 401. */
  readonly onRefreshed?: ((headers: Record<string, string>) => void) | undefined
}

/** Supplies request headers, and refreshes them once after a 401. */
export class HeaderSource {
  readonly #source: HeaderValues | HeadersProvider
  readonly #impersonation: KubeconfigHeaders['impersonation'] | undefined
  readonly #refreshTransport: (() => void) | undefined
  /** Refreshes in flight, by the headers that were rejected. */
  readonly #refreshes = new Map<string, Promise<HeaderValues>>()
  #latest: Record<string, string> = {}
  /** The static headers from which `#latest` was computed. */
  #latestEntries: HeaderEntries = []

  /** @param refreshTransport discards the credentials that the transport adds itself */
  constructor(source: HeaderValues | HeadersProvider | KubeconfigHeaders, refreshTransport?: () => void) {
    this.#source = source instanceof KubeconfigHeaders ? source.given : source
    this.#impersonation = source instanceof KubeconfigHeaders ? source.impersonation : undefined
    this.#refreshTransport = refreshTransport
  }

  get isStatic(): boolean {
    return typeof this.#source !== 'function'
  }

  /** The static headers, or those that the provider returned last. */
  get current(): Record<string, string> {
    return typeof this.#source === 'function' ? this.#latest : this.#normalize(this.#source)
  }

  /**
   * Calls `sendRequest` with lower-cased headers, and once more after a 401 if the credentials can be refreshed.
   * Resending a write is safe, because the server authenticates a request before it changes anything.
   */
  async use<T>(
    signal: AbortSignal | undefined,
    sendRequest: (headers: Record<string, string>) => Promise<T>,
    { mayRefresh, isWrite, loadedHeaders, onRefreshed }: HeaderUse,
  ): Promise<T> {
    const source = this.#source
    const send = (given: Record<string, string>): Promise<T> => sendRequest(this.#withImpersonation(given))
    let headers: Record<string, string>
    if (typeof source === 'function') {
      headers = loadedHeaders ?? (await this.load(signal, isWrite))
    } else {
      try {
        headers = this.#normalize(source)
      } catch (error) {
        throw asUnsent(error, false, isWrite, signal)
      }
    }
    try {
      return await send(headers)
    } catch (error) {
      if (!(mayRefresh && error instanceof KubeError && error.code === 401)) throw error
      this.#refreshTransport?.()
      if (typeof source === 'function') {
        const refreshed = await abortable(this.#refresh(source, headers), signal).catch((failure: unknown) => {
          throw asUnsent(failure, doubtOf(error), isWrite, signal)
        })
        headers = toRecord(refreshed)
      } else if (!this.#refreshTransport || 'authorization' in headers) {
        throw error
      }
      onRefreshed?.(headers)
      return send(headers)
    }
  }

  #withImpersonation(headers: Record<string, string>): Record<string, string> {
    if (!this.#impersonation || !('authorization' in headers) || 'impersonate-user' in headers) return headers
    return { ...this.#impersonation(), ...headers }
  }

  /** Calls the provider. The source must not be static. */
  async load(signal: AbortSignal | undefined, isWrite: boolean | undefined): Promise<Record<string, string>> {
    const provider = this.#source as HeadersProvider
    try {
      signal?.throwIfAborted()
      const loading = trackPreparation(() => provider({ refresh: false, signal }))
      return (this.#latest = toRecord(await abortable(loading, signal)))
    } catch (error) {
      throw asUnsent(error, false, isWrite, signal)
    }
  }

  /** Normalizes static headers. Normalizing is slow, so the result is reused until the application changes them. */
  #normalize(values: HeaderValues): Record<string, string> {
    const entries = entriesOf(values)
    const known = this.#latestEntries
    const isUnchanged =
      entries.length === known.length &&
      entries.every(([name, value], index) => name === known[index]![0] && value === known[index]![1])
    if (isUnchanged) return this.#latest
    this.#latest = toRecord(entries)
    this.#latestEntries = entries.map(([name, value]) => [name, value])
    return this.#latest
  }

  #refresh(provider: HeadersProvider, rejected: Record<string, string>): Promise<HeaderValues> {
    const start = async (): Promise<HeaderValues> => trackPreparation(() => provider({ refresh: true }))
    // A provider may serve several users, so only requests with the same token share a refresh.
    if (!rejected['authorization']) return start()
    const key = JSON.stringify(rejected)
    return this.#refreshes.getOrInsertComputed(key, () => start().finally(() => this.#refreshes.delete(key)))
  }
}

function asUnsent(
  error: unknown,
  earlierDoubt: boolean | undefined,
  isWrite: boolean | undefined,
  signal: AbortSignal | undefined,
): unknown {
  // An abort's reason can also end other requests, which were sent.
  if (isWrite && !signal?.aborted) rememberDoubt(error, earlierDoubt)
  return error
}

type HeaderEntries = readonly (readonly [string, string])[]

function entriesOf(values: HeaderValues): HeaderEntries {
  return Symbol.iterator in values ? [...values] : Object.entries(values)
}

function toRecord(values: HeaderValues = {}): Record<string, string> {
  if (typeof values !== 'object') {
    throw ownError(new TypeError('KubeClient: "headers" must return an object, such as { authorization: "Bearer …" }'))
  }
  const entries = entriesOf(values)
  if (entries.length === 0) return {}
  const headers = new Headers()
  const impersonation: Record<string, string> = {}
  for (const [name, value] of entries) {
    if (value === undefined) continue
    const impersonates = isImpersonationHeader(name.toLowerCase())
    if (impersonates) addImpersonationHeader(impersonation, name.toLowerCase(), value)
    try {
      headers.append(name, impersonates ? '' : value)
    } catch {
      // The platform's error quotes the value, which may be a credential.
      throw ownError(
        new TypeError(`KubeClient: invalid header "${name}"; remove line breaks and characters outside Latin-1`),
      )
    }
  }
  return { ...Object.fromEntries(headers), ...impersonation }
}
