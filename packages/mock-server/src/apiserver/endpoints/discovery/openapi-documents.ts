// Builds OpenAPI documents. This module and the recorded OpenAPI data are loaded on the first OpenAPI request.
import { bytesToHex } from '@noble/hashes/utils.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { goJSON, stringifyJSON, yieldMacrotask } from '@freshread/core/apiserver'
import { sortedByKey } from '../../../lib/go/order.ts'
import type { Published } from '../../../lib/schema/published.ts'
import type { Resource } from '../../resources/resource.ts'
import type { Json } from './json.ts'
import { customV2, customV3 } from './openapi-custom.ts'
import { encodeOpenApiV2, encodeOpenApiV3 } from './openapi-protobuf.ts'

/** An encoded OpenAPI document. */
export interface OpenApiDocument {
  readonly text: string
  readonly hash: string
  /** The protobuf encoding, which Go clients request (`gnostic-models`). */
  readonly protobuf: () => Promise<Uint8Array>
}

/**
 * Builds the OpenAPI v3 document of a group version. For a custom group, pass its `resources`. For a built-in group,
 * pass `hash`, the recorded ETag of its document.
 */
export function v3Document(
  all: Published,
  name: string,
  resources: readonly Resource[] | undefined,
  hash: string | undefined,
): Promise<OpenApiDocument> {
  return documentOf(resources ? customDocument(all, resources) : all.v3[name]!, encodeOpenApiV3, goJSON, hash)
}

/**
 * Builds the v2 document of the built-in resources plus the given custom resources. Its JSON does not escape HTML
 * characters, whereas the JSON of a v3 document does.
 */
export function v2Document(all: Published, resources: readonly Resource[]): Promise<OpenApiDocument> {
  if (resources.length === 0) return documentOf(all.v2, encodeOpenApiV2, stringifyJSON)
  const { paths, schemas } = customV2(all, resources)
  const { paths: known, definitions } = all.v2 as { readonly paths: Json; readonly definitions: Json }
  const merged = {
    ...all.v2,
    paths: sortedByKey({ ...known, ...paths }),
    definitions: sortedByKey({ ...definitions, ...schemas }),
  }
  return documentOf(merged, encodeOpenApiV2, stringifyJSON)
}

async function documentOf(
  value: Json,
  encode: (document: Json) => Promise<Uint8Array>,
  print: (document: Json) => string,
  hash?: string,
): Promise<OpenApiDocument> {
  // Building the document and serializing it are both slow, so let other tasks run in between.
  await yieldMacrotask()
  const text = print(value)
  let bytes: Promise<Uint8Array> | undefined
  return { text, hash: hash ?? (await sha512(text)), protobuf: () => (bytes ??= encode(value)) }
}

/**
 * Returns a document's SHA-512, which kube-apiserver uses as the ETag. Outside a secure context, browsers lack
 * `crypto.subtle`, so it returns the SHA-256. The library's SHA-512 would add over 1 kB to every page's download.
 */
async function sha512(text: string): Promise<string> {
  const bytes = new TextEncoder().encode(text)
  const digest = (await globalThis.crypto?.subtle?.digest('SHA-512', bytes)) ?? sha256(bytes)
  return bytesToHex(new Uint8Array(digest)).toUpperCase()
}

/** Builds the v3 document of custom resources, and adds every shared schema that they reference, such as ObjectMeta. */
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
