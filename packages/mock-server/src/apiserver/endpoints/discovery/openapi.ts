import { goJSON, stringifyJSON, yieldMacrotask } from '@freshread/core/apiserver'
import hashes from '../../../../data/openapi-index.json' with { type: 'json' }
import { encodeHex } from '../../../lib/go/hex.ts'
import { sortedByKey } from '../../../lib/go/order.ts'
import type { ResourceRegistry } from '../../resources/registry.ts'
import type { Resource } from '../../resources/resource.ts'
import { contentHash } from './content-hash.ts'
import type { Json } from './json.ts'
import { customV2, customV3 } from './openapi-custom.ts'
import { encodeOpenApiV2, encodeOpenApiV3 } from './openapi-protobuf.ts'
import { published, type Published } from '../../../lib/schema/published.ts'

/** A document as it is sent. */
export interface OpenApiDocument {
  readonly text: string
  readonly hash: string
  /** The same as clients of Go ask for it (`gnostic-models`). */
  readonly protobuf: () => Promise<Uint8Array>
}

/** OpenAPI documents of everything that a registry serves, made when first asked for and kept until it changes. */
export class OpenApi {
  readonly #registry: ResourceRegistry
  #documents = new Map<string, Promise<OpenApiDocument>>()
  #generation = -1

  constructor(registry: ResourceRegistry) {
    this.#registry = registry
  }

  /** The index at `/openapi/v3`. Its URLs change when their documents do. */
  async index(): Promise<string> {
    // Who reads the index reads a document next.
    void published()
    const all: Record<string, string> = { ...hashes }
    for (const name of this.#custom().keys()) all[name] = (await this.v3(name))!.hash
    const urls = Object.entries(sortedByKey(all)).map(([name, hash]) => [
      name,
      { serverRelativeURL: `/openapi/v3/${name}?hash=${hash}` },
    ])
    return goJSON({ paths: Object.fromEntries(urls) })
  }

  /** The v3 document of that name, such as `apis/apps/v1`; `undefined` when there is none. */
  async v3(name: string): Promise<OpenApiDocument | undefined> {
    const resources = this.#custom().get(name)
    const hash = Object.hasOwn(hashes, name) ? hashes[name as keyof typeof hashes] : undefined
    if (resources === undefined && hash === undefined) return undefined
    return this.#kept(name, (all) =>
      documentOf(resources ? customDocument(all, resources) : all.v3[name]!, encodeOpenApiV3, goJSON, hash),
    )
  }

  /** The one v2 document, in which characters of HTML stand as they are. */
  v2(): Promise<OpenApiDocument> {
    return this.#kept('v2', (all) => {
      const resources = [...this.#custom().values()].flat()
      if (resources.length === 0) return documentOf(all.v2, encodeOpenApiV2, stringifyJSON)
      const { paths, schemas } = customV2(all, resources)
      const { paths: known, definitions } = all.v2 as { readonly paths: Json; readonly definitions: Json }
      const merged = {
        ...all.v2,
        paths: sortedByKey({ ...known, ...paths }),
        definitions: sortedByKey({ ...definitions, ...schemas }),
      }
      return documentOf(merged, encodeOpenApiV2, stringifyJSON)
    })
  }

  /** Custom resources by the name of their document. */
  #custom(): ReadonlyMap<string, readonly Resource[]> {
    const custom = new Map<string, readonly Resource[]>()
    for (const { name, versions, builtIn } of this.#registry.groups()) {
      if (builtIn) continue
      for (const version of versions) custom.set(`apis/${name}/${version}`, this.#registry.resources(name, version))
    }
    return custom
  }

  #kept(name: string, make: (all: Published) => Promise<OpenApiDocument>): Promise<OpenApiDocument> {
    const generation = this.#registry.generation()
    if (generation !== this.#generation) {
      this.#generation = generation
      this.#documents = new Map()
    }
    let document = this.#documents.get(name)
    if (document === undefined) this.#documents.set(name, (document = published().then(make)))
    return document
  }
}

async function documentOf(
  value: Json,
  encode: (document: Json) => Promise<Uint8Array>,
  print: (document: Json) => string,
  hash?: string,
): Promise<OpenApiDocument> {
  // To put it together took long, and so does this.
  await yieldMacrotask()
  const text = print(value)
  let bytes: Promise<Uint8Array> | undefined
  return { text, hash: hash ?? (await sha512(text)), protobuf: () => (bytes ??= encode(value)) }
}

/** As the real server's ETags. Pages that were not loaded safely cannot compute it, and get another hash. */
async function sha512(text: string): Promise<string> {
  if (globalThis.crypto?.subtle === undefined) return contentHash(text)
  const digest = await crypto.subtle.digest('SHA-512', new TextEncoder().encode(text))
  return encodeHex(new Uint8Array(digest)).toUpperCase()
}

/** The v3 document of custom resources, with all schemas that it refers to. */
function customDocument(all: Published, resources: readonly Resource[]): Json {
  const { paths, schemas } = customV3(all, resources)
  const known = (all.customV3['components'] as { readonly schemas: Readonly<Record<string, Json>> }).schemas
  const found: Record<string, Json> = { ...schemas }
  const visit = (part: unknown): void => {
    for (const [, name = ''] of JSON.stringify(part).matchAll(/"\$ref":"#\/components\/schemas\/([^"]+)"/g)) {
      const schema = known[name]
      if (schema === undefined || Object.hasOwn(found, name)) continue
      found[name] = schema
      visit(schema)
    }
  }
  visit({ paths, schemas })
  return { ...all.customV3, paths: sortedByKey(paths), components: { schemas: sortedByKey(found) } }
}
