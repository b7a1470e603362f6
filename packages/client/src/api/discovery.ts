import { KubeError, isNotFound } from './kube-error.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'

/** A resource as the server's discovery tells it. */
export interface DiscoveredResource {
  /** The plural, as in URLs. */
  readonly name: string
  readonly kind: string
  readonly namespaced: boolean
}

/** Knows which kinds an API server has, and what their resources are called. Asked once for each group and version. */
export class Discovery {
  readonly #client: Pick<KubeSender, 'request'>
  readonly #known = new Map<string, readonly DiscoveredResource[]>()

  constructor(client: Pick<KubeSender, 'request'>) {
    this.#client = client
  }

  /**
   * The resource of a kind. What is not known yet is asked for anew: a custom resource may have come meanwhile.
   *
   * @throws KubeError with the code 404 where the server has no such kind
   */
  byKind(apiVersion: string, kind: string, options: CallOptions = {}): Promise<DiscoveredResource> {
    return this.#find(apiVersion, (resource) => resource.kind === kind, `kind ${kind}`, options)
  }

  /** The resource with a plural, as {@link byKind}. */
  byName(apiVersion: string, name: string, options: CallOptions = {}): Promise<DiscoveredResource> {
    return this.#find(apiVersion, (resource) => resource.name === name, `resource ${name}`, options)
  }

  async #find(
    apiVersion: string,
    matches: (resource: DiscoveredResource) => boolean,
    what: string,
    options: CallOptions,
  ): Promise<DiscoveredResource> {
    const known = this.#known.get(apiVersion)?.find(matches)
    if (known) return known
    const resources = await this.#ask(apiVersion, options)
    if (resources) this.#known.set(apiVersion, resources)
    const found = resources?.find(matches)
    if (found) return found
    const has = resources ? `it has ${resources.map(({ kind }) => kind).join(', ')}` : 'there is no such version'
    throw new KubeError(404, {
      kind: 'Status',
      reason: 'NotFound',
      message: `the server has no ${what} in ${apiVersion}: ${has}`,
    })
  }

  /** All resources of a version, without subresources; `undefined` where the server does not have it. */
  async #ask(apiVersion: string, options: CallOptions): Promise<readonly DiscoveredResource[] | undefined> {
    const path = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion.split('/').map(encodeURIComponent).join('/')}`
    try {
      const { resources } = await this.#client.request<{ resources: DiscoveredResource[] }>(
        { method: 'GET', path },
        options,
      )
      return resources
        .filter(({ name }) => !name.includes('/'))
        .map(({ name, kind, namespaced }) => ({ name, kind, namespaced }))
    } catch (error) {
      if (isNotFound(error)) return undefined
      throw error
    }
  }
}
