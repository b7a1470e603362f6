type Json = Readonly<Record<string, unknown>>

/** What a real server publishes of its API; `test/conformance/oracle/generators/openapi.ts` takes it down. */
export interface Published {
  /** OpenAPI v3 documents by name: `api/v1`, `apis/apps/v1`, `version`. */
  readonly v3: Readonly<Record<string, Json>>
  readonly v2: Json
  /** The v3 document of two custom resources, whose names are those of `discovery/openapi-custom.ts`. */
  readonly customV3: Json
  /** What they add to the v2 document. */
  readonly customV2: Json
}

let loading: Promise<Published> | undefined

/** Loads it when it is first asked for: it is large, and few clients want it. */
export function published(): Promise<Published> {
  loading ??= import('../../../data/openapi.json', { with: { type: 'json' } }).then(({ default: data }) =>
    expand(data as unknown as Interned),
  )
  return loading
}

/** A part of a document: a plain value, or where in `nodes` it stands. */
type Part = string | number | boolean | null | readonly [number]

interface Interned {
  readonly roots: Readonly<Record<string, Part>>
  readonly nodes: readonly (string | readonly Part[] | Readonly<Record<string, Part>>)[]
}

/** The documents share the parts that they have in common. */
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
