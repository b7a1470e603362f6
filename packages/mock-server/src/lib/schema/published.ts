type Json = Readonly<Record<string, unknown>>

/** kube-apiserver's OpenAPI documents, as recorded by `test/conformance/oracle/generators/openapi.ts`. */
export interface Published {
  /** OpenAPI v3 documents by name: `api/v1`, `apis/apps/v1`, `version`. */
  readonly v3: Readonly<Record<string, Json>>
  readonly v2: Json
  /**
   * The v3 document for two placeholder CRDs, one namespaced and one cluster-scoped. `discovery/openapi-custom.ts` uses
   * it as a template: it replaces the placeholder names with the names of each installed CRD.
   */
  readonly customV3: Json
  /** The entries that the same two placeholder CRDs add to the v2 document. */
  readonly customV2: Json
}

let loading: Promise<Published> | undefined

/** Loads the documents on first use, because they are large and few clients request them. */
export function published(): Promise<Published> {
  loading ??= import('../../../data/openapi.json', { with: { type: 'json' } }).then(({ default: data }) =>
    expand(data as unknown as Interned),
  )
  return loading
}

/** A value in a stored document. It is either a scalar, or a one-element array that holds an index into `nodes`. */
type Part = string | number | boolean | null | readonly [number]

interface Interned {
  readonly roots: Readonly<Record<string, Part>>
  readonly nodes: readonly (string | readonly Part[] | Readonly<Record<string, Part>>)[]
}

/**
 * Rebuilds the documents from their stored form, which holds each repeated part only once. A document is rebuilt on
 * first access, and documents share the objects for identical parts.
 */
function expand({ roots, nodes }: Interned): Published {
  const values: unknown[] = []
  const valueOf = (part: Part): unknown => (Array.isArray(part) ? (values[part[0] as number] ??= made(part[0])) : part)
  const made = (at: number): unknown => {
    const node = nodes[at]!
    if (typeof node === 'string') return node
    if (Array.isArray(node)) return node.map(valueOf)
    return Object.fromEntries(Object.entries(node).map(([name, part]) => [name, valueOf(part as Part)]))
  }
  const documents = {}
  for (const [name, part] of Object.entries(roots)) {
    Object.defineProperty(documents, name, { get: () => valueOf(part), enumerable: true })
  }
  return documents as Published
}
