import { type AxiosLike, fetchOfAxios } from '../adapters/axios-fetch.ts'
import { type Fetch, wrapFetch } from '../adapters/fetch.ts'
import { currentRequestOptions } from '../compat/options.ts'
import { type Rules, ofType, oneOf, validateOptions, withMethods } from '../lib/validate.ts'
import type { ByteStream } from '../protocol/json-lines.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { parseRequest } from '../protocol/request-path.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { type ApplyOptions, applyManifests } from './apply-manifests.ts'
import { sessionOptions } from './call-options.ts'
import { Discovery } from './discovery.ts'
import { HeaderSource, type HeaderValues, type HeadersProvider } from './header-source.ts'
import type { CallOptions, KubeRequest, KubeSender } from './kube-request.ts'
import { explainOmittedNamespace } from './missing-namespace.ts'
import { ResourceClient } from './resource-client.ts'
import { Transport } from './transport.ts'
import type { InputType, KindType, Manifest, ManifestType, ResourceType } from './types/inference.ts'
import type { IfDateModel } from './types/wire.ts'
import { type WebSocketConnection, type WebSocketFactory, globalWebSocket } from './websocket.ts'

/** Options of a {@link KubeClient}. */
export interface KubeClientOptions {
  /** The API server, with its path prefix if it has one. Required unless `axios` has one. */
  readonly baseURL?: string
  /** Default: a new session. */
  readonly session?: FreshReadSession
  /** The default namespace of `kind()`, `apply()` and the pod functions. */
  readonly namespace?: string
  /**
   * Headers for every request, or a function that is called for each. After a 401, the function is called with
   * `refresh: true` and the request is sent once more.
   */
  readonly headers?: HeaderValues | HeadersProvider
  /** Sends one attempt. Default: the global `fetch`, looked up on each call. */
  readonly fetch?: (url: string, init: RequestInit) => Promise<Response>
  /**
   * An axios instance to send with instead. Its interceptors, agents and defaults apply, and it is not modified.
   *
   * - The client returns the server's body and throws `KubeError`, even if an interceptor unwraps responses or replaces
   *   errors.
   * - Default `params` are added, except `resourceVersion`, `resourceVersionMatch` and those that the call sets.
   * - `timeout` and `maxContentLength` do not apply to watches and logs.
   */
  readonly axios?: AxiosLike
  /**
   * Creates the sockets for exec, port-forward and `watchTransport`. The handshake times out after 30 s. Default: the
   * global `WebSocket`.
   */
  readonly webSocket?: WebSocketFactory
  /** For watches and followed logs. `websocket` avoids a browser's limit of six connections per origin. Default `fetch`. */
  readonly watchTransport?: 'fetch' | 'websocket'
}

export const CLIENT_RULES: Rules<KubeClientOptions> = {
  baseURL: ofType('string'),
  session: { expected: 'a FreshReadSession', test: (value) => value instanceof FreshReadSession },
  namespace: ofType('string'),
  headers: { expected: 'an object or a function', test: (value) => ['object', 'function'].includes(typeof value) },
  fetch: ofType('function'),
  axios: withMethods('request'),
  webSocket: ofType('function'),
  watchTransport: oneOf('fetch', 'websocket'),
}

/**
 * A client for any Kubernetes resource, built-in or custom, in Node and in browsers. Every request goes through its
 * session. Error responses are thrown as {@link KubeError}.
 *
 * @example
 * ```ts
 * const kube = new KubeClient({ baseURL: 'https://my.cluster' })
 * const pod = await kube.resource('v1', 'pods', { namespace: 'default' }).get('web')
 * ```
 */
export class KubeClient implements KubeSender {
  readonly session: FreshReadSession
  /** The default namespace, if one is configured. */
  readonly namespace: string | undefined
  readonly #server: string
  readonly #transport: Transport
  readonly #discovery = Discovery.of(this)

  constructor(options: KubeClientOptions) {
    const { axios, session = new FreshReadSession(), ...given } = validateOptions('KubeClient', options, CLIENT_RULES)
    const { baseURL: url = axios?.defaults.baseURL, fetch = axios && fetchOfAxios(axios) } = given
    if (!url) throw new TypeError('KubeClient: option baseURL is missing; pass the URL of the API server')
    const baseURL = url.replace(/\/+$/, '')
    this.session = session
    this.namespace = given.namespace
    this.#server = parseRequest('GET', `${baseURL}/api/v1/pods`, null, session.options.servers)?.server ?? baseURL
    this.#transport = new Transport({
      baseURL,
      session,
      headerSource: new HeaderSource(given.headers ?? {}),
      fetch: fetch ? wrapFetch(fetch as Fetch, session) : session.fetch,
      webSocket: given.webSocket ?? globalWebSocket,
      watchTransport: given.watchTransport ?? 'fetch',
    })
  }

  /** The API server as the session's events name it: its origin and path prefix, or its configured id. */
  get server(): string {
    return this.#server
  }

  /** The cluster behind `server` that the headers select. With a `headers` function, that of the latest request. */
  get cluster(): string | undefined {
    return this.#transport.cluster
  }

  /**
   * Returns a client for one resource, without contacting the server. The object type is inferred from the arguments.
   *
   * @param apiVersion `v1`, `apps/v1`
   * @param resource the plural, as in URLs: `pods`
   * @param options omit `namespace` for a cluster-scoped resource, or for all namespaces
   */
  resource<ApiVersion extends string, Plural extends string, T extends KubeObject = ResourceType<ApiVersion, Plural>>(
    apiVersion: ApiVersion,
    resource: Plural,
    options?: { readonly namespace?: string },
  ): ResourceClient<T, InputType<ApiVersion, Plural>>
  /** @deprecated Timestamps are strings, not Dates. Omit the type argument, or wrap it: `Wire<V1Pod>`. */
  resource<T extends KubeObject>(
    apiVersion: IfDateModel<T, string>,
    resource: string,
    options?: { readonly namespace?: string },
  ): ResourceClient<T>
  /** Returns a client whose objects have the given type. */
  resource<T extends KubeObject = KubeObject>(
    apiVersion: string,
    resource: string,
    options?: { readonly namespace?: string },
  ): ResourceClient<T>
  resource<T extends KubeObject>(
    apiVersion: string,
    resource: string,
    options: { readonly namespace?: string } = {},
  ): ResourceClient<T> {
    const { namespace = '' } = validateOptions('KubeClient.resource', options, { namespace: ofType('string') })
    return new ResourceClient<T>(this, apiVersion, resource, namespace)
  }

  /**
   * Returns a client for the resource of a kind, found by discovery. The object type is inferred from the arguments.
   *
   * @param options `namespace` defaults to the client's, and `''` means all. Cluster-scoped kinds ignore it
   * @throws KubeError with code 404 if the server has no such kind
   */
  kind<ApiVersion extends string, Kind extends string, T extends KubeObject = KindType<ApiVersion, Kind>>(
    apiVersion: ApiVersion,
    kind: Kind,
    options?: CallOptions & { readonly namespace?: string },
  ): Promise<ResourceClient<T, InputType<ApiVersion, Kind>>>
  /** @deprecated Timestamps are strings, not Dates. Omit the type argument, or wrap it: `Wire<V1Pod>`. */
  kind<T extends KubeObject>(
    apiVersion: IfDateModel<T, string>,
    kind: string,
    options?: CallOptions & { readonly namespace?: string },
  ): Promise<ResourceClient<T>>
  /** Returns a client whose objects have the given type. */
  kind<T extends KubeObject = KubeObject>(
    apiVersion: string,
    kind: string,
    options?: CallOptions & { readonly namespace?: string },
  ): Promise<ResourceClient<T>>
  async kind<T extends KubeObject>(
    apiVersion: string,
    kind: string,
    options: CallOptions & { readonly namespace?: string } = {},
  ): Promise<ResourceClient<T>> {
    const { namespace = this.namespace ?? '', ...call } = currentRequestOptions(options, this.session)
    // Validate even when discovery is cached: a misspelt "namespace" would select all namespaces.
    sessionOptions(call)
    const { name, namespaced } = await this.#discovery.byKind(apiVersion, kind, call)
    return new ResourceClient<T>(this, apiVersion, name, namespaced ? namespace : '', kind)
  }

  async kindOf(apiVersion: string, resource: string, options: CallOptions = {}): Promise<string> {
    return (await this.#discovery.byName(apiVersion, resource, currentRequestOptions(options, this.session))).kind
  }

  /**
   * Applies a manifest server-side: Namespaces first, then CRDs, which it waits for, then the rest in order. Returns
   * the stored objects in input order.
   *
   * The YAML parser is loaded on first use. Parsing needs more memory than the text: allow a 256 MB heap for 2.7 MB of
   * empty maps.
   *
   * @param input YAML or JSON documents (text or bytes), an object, or an array of objects. Lists are flattened
   * @throws TypeError for invalid input, before anything is sent; ApplyError if some objects were not applied
   */
  apply<M extends Manifest>(input: M | readonly M[], options?: ApplyOptions): Promise<ManifestType<M>[]>
  /** Applies YAML, JSON or objects whose kinds are not known at compile time. Lists are flattened. */
  apply(input: string | Uint8Array | KubeObject | readonly KubeObject[], options?: ApplyOptions): Promise<KubeObject[]>
  apply(
    input: string | Uint8Array | KubeObject | readonly KubeObject[],
    options: ApplyOptions = {},
  ): Promise<KubeObject[]> {
    return applyManifests(this, input, currentRequestOptions(options, this.session))
  }

  async request<R>(request: KubeRequest, options: CallOptions = {}): Promise<R> {
    const current = currentRequestOptions(options, this.session)
    try {
      return (await this.#transport.request(request, current)) as R
    } catch (error) {
      throw await explainOmittedNamespace(error, request, this.#discovery, current)
    }
  }

  async stream(request: KubeRequest, options: CallOptions = {}): Promise<ByteStream> {
    return this.#transport.stream(request, currentRequestOptions(options, this.session))
  }

  upgrade(request: KubeRequest, protocols: readonly string[], signal?: AbortSignal): Promise<WebSocketConnection> {
    return this.#transport.upgrade(request, protocols, signal)
  }
}
