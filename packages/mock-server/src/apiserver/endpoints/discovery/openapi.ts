import { goJSON } from '@freshread/core/apiserver'
import hashes from '../../../../data/openapi-index.json' with { type: 'json' }
import { sortedByKey } from '../../../lib/go/order.ts'
import { published, type Published } from '../../../lib/schema/published.ts'
import type { ResourceRegistry } from '../../resources/registry.ts'
import type { Resource } from '../../resources/resource.ts'
import type * as Documents from './openapi-documents.ts'
import type { OpenApiDocument } from './openapi-documents.ts'

type Loaded = readonly [all: Published, documents: typeof Documents]

let loading: Promise<Loaded> | undefined

/** Loads the recorded OpenAPI data and the document builder on first use, because few clients request OpenAPI. */
function load(): Promise<Loaded> {
  return (loading ??= Promise.all([published(), import('./openapi-documents.ts')]))
}

/** The OpenAPI documents of a registry. They are built on first request, and cached until the registry changes. */
export class OpenApi {
  readonly #registry: ResourceRegistry
  #documents = new Map<string, Promise<OpenApiDocument>>()
  #generation = -1

  constructor(registry: ResourceRegistry) {
    this.#registry = registry
  }

  /**
   * Returns the index at `/openapi/v3`, which lists the URL of each document. Each URL includes a hash of the content.
   */
  async index(): Promise<string> {
    // Start loading the OpenAPI data now, because clients usually request a document after the index. Ignore a failure
    // here, since the request for the document will report it.
    load().catch(() => {})
    const all: Record<string, string> = { ...hashes }
    for (const name of this.#custom().keys()) all[name] = (await this.v3(name))!.hash
    const urls = Object.entries(sortedByKey(all)).map(([name, hash]) => [
      name,
      { serverRelativeURL: `/openapi/v3/${name}?hash=${hash}` },
    ])
    return goJSON({ paths: Object.fromEntries(urls) })
  }

  /** Returns the v3 document with a name such as `apis/apps/v1`, or `undefined` if there is none. */
  async v3(name: string): Promise<OpenApiDocument | undefined> {
    const resources = this.#custom().get(name)
    const hash = Object.hasOwn(hashes, name) ? hashes[name as keyof typeof hashes] : undefined
    if (resources === undefined && hash === undefined) return undefined
    return this.#cached(name, ([all, { v3Document }]) => v3Document(all, name, resources, hash))
  }

  /** Returns the OpenAPI v2 document, which covers all API groups. */
  v2(): Promise<OpenApiDocument> {
    return this.#cached('v2', ([all, { v2Document }]) => v2Document(all, [...this.#custom().values()].flat()))
  }

  /** Returns the custom resources, grouped by the name of their v3 document. */
  #custom(): ReadonlyMap<string, readonly Resource[]> {
    const custom = new Map<string, readonly Resource[]>()
    for (const { name, versions, builtIn } of this.#registry.groups()) {
      if (builtIn) continue
      for (const version of versions) custom.set(`apis/${name}/${version}`, this.#registry.resources(name, version))
    }
    return custom
  }

  #cached(name: string, make: (loaded: Loaded) => Promise<OpenApiDocument>): Promise<OpenApiDocument> {
    const generation = this.#registry.generation()
    if (generation !== this.#generation) {
      this.#generation = generation
      this.#documents = new Map()
    }
    return this.#documents.getOrInsertComputed(name, () => load().then(make))
  }
}
