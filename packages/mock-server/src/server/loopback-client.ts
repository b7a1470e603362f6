import { parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '@freshread/core'
import type { MutableRegistry } from '../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../apiserver/resources/resource.ts'
import type { UserInfo } from '../apiserver/resources/strategy.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'

/**
 * The door of the server's own parts, such as loading and controllers. It lies behind what is there for clients:
 * authentication, authorization, faults, latency and the journal. Admission and validation hold for them, too.
 */
export interface InnerDoor {
  readonly registry: MutableRegistry
  /** Answers a request of one of the server's own parts. */
  handle(request: KubeRequest, user: UserInfo): Promise<KubeResponse>
  /** Objects straight from the storage, whatever the cache knows. */
  listStored(resource: Resource, namespace: string): Promise<readonly KubeObject[]>
  /** How many these are. */
  countStored(resource: Resource, namespace: string): Promise<number>
  /** Resolves when a stored CustomResourceDefinition is served, or refused, however far the caches are behind. */
  settle(definition: KubeObject): Promise<void>
}

/** What a server answered. */
export interface InnerAnswer {
  readonly status: number
  /** The body; `undefined` without one. A stored object is shared with others: it must not be changed. */
  readonly object: unknown
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** One of the server's own parts, as it comes in by the {@link InnerDoor}. */
export class InnerClient {
  readonly #door: InnerDoor
  readonly #userAgent: string
  readonly #user: UserInfo

  /** @param userAgent whose name managed fields carry */
  constructor(door: InnerDoor, userAgent: string, user: UserInfo) {
    this.#door = door
    this.#userAgent = userAgent
    this.#user = user
  }

  /**
   * @param url path and query
   * @param type of the body; default JSON
   */
  async send(method: string, url: string, body?: unknown, type?: string): Promise<InnerAnswer> {
    const request = { ...innerRequest(this.#userAgent, method, url, body, type), unencoded: true }
    const { status, object, body: bytes } = await this.#door.handle(request, this.#user)
    return { status, object: object ?? (ArrayBuffer.isView(bytes) ? parseJSON(decoder.decode(bytes)) : undefined) }
  }
}

/** A request that never came over a wire. */
export function innerRequest(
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

/** Path of a resource's objects: in a namespace, or without one where `namespace` is empty. */
export function collectionPath(resource: Resource, namespace: string): string {
  const base = resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`
  return namespace === '' ? `${base}/${resource.resource}` : `${base}/namespaces/${namespace}/${resource.resource}`
}
