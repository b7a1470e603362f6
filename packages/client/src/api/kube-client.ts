import { type AxiosLike, fetchOfAxios } from '../adapters/axios-fetch.ts'
import { type Fetch, wrapFetch } from '../adapters/fetch.ts'
import { type ApplyOptions, applyManifests } from './apply-manifests.ts'
import { asStatus } from '../retry/classify.ts'
import { withDeadline } from '../lib/deadline.ts'
import { Discovery } from './discovery.ts'
import type { ByteStream } from '../protocol/json-lines.ts'
import { KubeError } from './kube-error.ts'
import type { CallOptions, KubeRequest, KubeSender } from './kube-request.ts'
import type { KubeObject, Status } from '../protocol/kube-types.ts'
import { type RequestOptions, checkOptions } from '../session/options.ts'
import { jsonOf } from '../lib/platform.ts'
import { parseRequest } from '../protocol/request-path.ts'
import { ResourceClient } from './resource-client.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'

/** Where a {@link KubeClient} sends, and how. */
export interface KubeClientOptions {
  /** The API server, with a path prefix if it has one. Needed unless `axios` has one. */
  readonly baseURL?: string
  /** Default: a session of its own. */
  readonly session?: FreshReadSession
  /** Sent with every request, `{authorization: 'Bearer ...'}`. */
  readonly headers?: Readonly<Record<string, string>>
  /** What sends a single try. Default: the global `fetch`, looked up at each call. */
  readonly fetch?: (url: string, init: RequestInit) => Promise<Response>
  /** An axios instance to send with instead: its interceptors, agents and defaults count, and it stays as it is. */
  readonly axios?: AxiosLike
}

const OPTIONS: readonly string[] = ['baseURL', 'session', 'headers', 'fetch', 'axios']

/**
 * A small client for any Kubernetes resource, built-in or custom, in Node and in browsers. All it reads goes
 * through its session. What the server refuses is thrown as a {@link KubeError}.
 */
export class KubeClient implements KubeSender {
  readonly session: FreshReadSession
  readonly #baseURL: string
  readonly #headers: Readonly<Record<string, string>>
  readonly #fetch: Fetch
  readonly #discovery = new Discovery(this)

  constructor(options: KubeClientOptions) {
    for (const name of Object.keys(options)) {
      if (!OPTIONS.includes(name))
        throw new TypeError(`KubeClient: unknown option ${name}, it takes ${OPTIONS.join(', ')}`)
    }
    const { axios, session = new FreshReadSession(), headers = {} } = options
    const { baseURL = axios?.defaults.baseURL, fetch = axios && fetchOfAxios(axios) } = options
    if (!baseURL) throw new TypeError('KubeClient: option baseURL is missing')
    if (!(session instanceof FreshReadSession))
      throw new TypeError('KubeClient: option session must be a FreshReadSession')
    this.session = session
    this.#baseURL = baseURL.replace(/\/+$/, '')
    this.#headers = headers
    this.#fetch = fetch ? wrapFetch((url, init = {}) => fetch(String(url), init), session) : session.fetch
  }

  /** The API server, as events of the session name it: its origin and path prefix, or the id that it was given. */
  get server(): string {
    const { servers } = this.session.options
    return parseRequest('GET', `${this.#baseURL}/api/v1/pods`, null, servers)?.server ?? this.#baseURL
  }

  /**
   * A client for one resource.
   *
   * @param apiVersion `v1`, `apps/v1`
   * @param resource the plural, as in URLs: `pods`
   * @param options `namespace`: where; absent for cluster-scoped resources and for all namespaces
   */
  resource<T extends KubeObject = KubeObject>(
    apiVersion: string,
    resource: string,
    options: { readonly namespace?: string } = {},
  ): ResourceClient<T> {
    // Misspelt, it would mean all namespaces.
    for (const name of Object.keys(options)) {
      if (name !== 'namespace') throw new TypeError(`KubeClient.resource: unknown option ${name}`)
    }
    return new ResourceClient<T>(this, apiVersion, resource, options.namespace ?? '')
  }

  /**
   * A client for the resource of a kind, found by discovery.
   *
   * @param options `namespace`: as for {@link resource}; it does not matter to cluster-scoped kinds
   * @throws KubeError with the code 404 where the server has no such kind
   */
  async kind<T extends KubeObject = KubeObject>(
    apiVersion: string,
    kind: string,
    options: CallOptions & { readonly namespace?: string } = {},
  ): Promise<ResourceClient<T>> {
    const { namespace = '', ...call } = options
    // Misspelt, it would mean all namespaces.
    ofSession(call)
    const { name, namespaced } = await this.#discovery.byKind(apiVersion, kind, call)
    return new ResourceClient<T>(this, apiVersion, name, namespaced ? namespace : '', kind)
  }

  async kindOf(apiVersion: string, resource: string, options: CallOptions = {}): Promise<string> {
    return (await this.#discovery.byName(apiVersion, resource, options)).kind
  }

  /**
   * Applies all of a manifest, server-side: namespaces first, then definitions of custom resources, which it waits for,
   * then the others in their order. Answers what the server has, in the order of the input.
   *
   * @param input YAML or JSON text of one or many documents, an object, or a list of objects; Lists are taken apart
   * @throws TypeError, before anything is sent, for what is no object; ApplyError when some were not applied
   */
  apply(input: string | KubeObject | readonly KubeObject[], options: ApplyOptions = {}): Promise<KubeObject[]> {
    return applyManifests(this, input, options)
  }

  async request<R>(request: KubeRequest, options: CallOptions = {}): Promise<R> {
    const data = await withDeadline(this.session.options.clock, options, async (signal) =>
      jsonOf(await (await this.#send(request, options, signal)).text()),
    )
    // A proxy may answer 200 with something else.
    if (typeof data !== 'object' || data === null) throw new TypeError('the answer is not a Kubernetes object')
    return data as R
  }

  async stream(request: KubeRequest, options: CallOptions = {}): Promise<ByteStream> {
    const { body } = await withDeadline(this.session.options.clock, options, (signal) =>
      this.#send(request, options, signal),
    )
    return body ?? new ReadableStream({ start: (stream) => stream.close() })
  }

  async #send(request: KubeRequest, options: CallOptions, signal: AbortSignal | undefined): Promise<Response> {
    const { query, body, contentType = 'application/json' } = request
    const freshRead = ofSession(options)
    this.session.checkTimeout(options.timeoutMs)
    const response = await this.#fetch(this.#baseURL + request.path + searchOf(query), {
      method: request.method,
      headers: {
        ...this.#headers,
        accept: 'application/json',
        ...(body !== undefined && { 'content-type': contentType }),
      },
      ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
      ...(signal && { signal }),
      freshRead,
    })
    if (response.ok) return response
    signal?.throwIfAborted()
    throw new KubeError(response.status, asStatus(jsonOf(await response.text())) as Status | undefined, response, {
      method: request.method,
      url: this.#baseURL + request.path,
    })
  }
}

/** What a call's options ask of the session. Throws a TypeError naming one that is wrong or unknown. */
function ofSession(options: CallOptions): RequestOptions {
  const { signal: _, timeoutMs, ...own } = options
  return checkOptions({ ...(timeoutMs !== undefined && { maxWaitMs: timeoutMs }), ...own })
}

/** A query as it stands in a URL, without what is empty. */
function searchOf(query: KubeRequest['query'] = {}): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== '')
  const search = new URLSearchParams(given.map(([name, value]) => [name, String(value)]))
  return search.size ? `?${search}` : ''
}
