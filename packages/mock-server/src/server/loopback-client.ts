import { parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '@freshread/core'
import type { MutableRegistry } from '../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../apiserver/resources/resource.ts'
import type { UserInfo } from '../lib/auth/users.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'

/** API access for internal components. Skips filters, faults and the journal, but not admission or validation. */
export interface LoopbackClient {
  readonly registry: MutableRegistry
  handle(request: KubeRequest, user: UserInfo): Promise<KubeResponse>
  /** Lists objects from storage, bypassing the watch cache. */
  listStored(resource: Resource, namespace: string): Promise<readonly KubeObject[]>
  /** Counts objects in storage. */
  countStored(resource: Resource, namespace: string): Promise<number>
  /**
   * Reconciles a CRD that was just stored. Resolves once the CRD is served or its names are rejected, even if the
   * caches lag.
   */
  settle(crd: KubeObject): Promise<void>
}

export interface LoopbackResponse {
  readonly status: number
  /** The decoded body, if any. Stored objects are shared and must not be mutated. */
  readonly object: unknown
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** Sends loopback requests with the identity of one component. */
export class ComponentClient {
  readonly #loopback: LoopbackClient
  readonly #userAgent: string
  readonly #user: UserInfo

  /** @param userAgent the `User-Agent` of each request, which also becomes the default field manager */
  constructor(loopback: LoopbackClient, userAgent: string, user: UserInfo) {
    this.#loopback = loopback
    this.#userAgent = userAgent
    this.#user = user
  }

  /**
   * @param url path and query
   * @param type the body's content type. Default: JSON
   */
  async send(method: string, url: string, body?: unknown, type?: string): Promise<LoopbackResponse> {
    const request = { ...loopbackRequest(this.#userAgent, method, url, body, type), unencoded: true }
    const { status, object, body: bytes } = await this.#loopback.handle(request, this.#user)
    return { status, object: object ?? (ArrayBuffer.isView(bytes) ? parseJSON(decoder.decode(bytes)) : undefined) }
  }
}

/** Builds an in-process request. */
export function loopbackRequest(
  userAgent: string,
  method: string,
  url: string,
  body?: unknown,
  type = 'application/json',
): KubeRequest {
  const [path = '', query = ''] = url.split('?')
  return {
    method,
    path,
    query,
    headers: { 'user-agent': userAgent, 'content-type': type },
    body: body === undefined ? undefined : encoder.encode(stringifyJSON(body)),
    signal: new AbortController().signal,
  }
}

/** The URL path of a resource's collection. An empty `namespace` gives the cluster-wide path. */
export function collectionPath(resource: Resource, namespace: string): string {
  const base = resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`
  return namespace === '' ? `${base}/${resource.resource}` : `${base}/namespaces/${namespace}/${resource.resource}`
}
