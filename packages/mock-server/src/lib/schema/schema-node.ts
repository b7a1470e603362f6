/** The JSON type of a schema. A schema without a type accepts any value. */
export type SchemaType = 'object' | 'array' | 'string' | 'integer' | 'number' | 'boolean'

/**
 * A resolved node of a built-in or CRD OpenAPI v3 schema. Decoding, defaulting, patching, server-side apply and
 * validation all use it. References are resolved on access, so schemas can be recursive.
 */
export interface SchemaNode {
  readonly type: SchemaType | undefined
  readonly format: string | undefined
  readonly properties: ReadonlyMap<string, SchemaNode>
  readonly additionalProperties: SchemaNode | undefined
  readonly items: SchemaNode | undefined
  readonly required: readonly string[]
  readonly enum: readonly unknown[] | undefined
  readonly default: unknown
  readonly nullable: boolean
  /** The comma-separated values of `x-kubernetes-patch-strategy`: `merge`, `replace` or `retainKeys`. */
  readonly patchStrategy: readonly string[]
  readonly patchMergeKey: string | undefined
  readonly listType: 'atomic' | 'set' | 'map' | undefined
  readonly listMapKeys: readonly string[]
  readonly mapType: 'atomic' | 'granular' | undefined
  readonly preserveUnknownFields: boolean
  readonly intOrString: boolean
  readonly embeddedResource: boolean
  /** The name of the component schema that this node was resolved from, such as `io.k8s.api.core.v1.PodSpec`. */
  readonly ref: string | undefined
  /** The original JSON schema. Use it to read keywords that this interface does not expose. */
  readonly raw: RawSchema
}

/** An OpenAPI schema in its JSON form, with references unresolved. */
export interface RawSchema {
  readonly $ref?: string
  readonly allOf?: readonly RawSchema[]
  readonly anyOf?: readonly RawSchema[]
  readonly oneOf?: readonly RawSchema[]
  readonly type?: string
  readonly format?: string
  readonly properties?: Readonly<Record<string, RawSchema>>
  readonly additionalProperties?: RawSchema | boolean
  readonly items?: RawSchema
  readonly required?: readonly string[]
  readonly enum?: readonly unknown[]
  readonly default?: unknown
  readonly nullable?: boolean
  readonly [keyword: string]: unknown
}

const empty: ReadonlyMap<string, SchemaNode> = new Map()
const nodes = new WeakMap<RawSchema, SchemaNode>()

/**
 * Returns the {@link SchemaNode} for a raw schema. Each `$ref` is looked up in `components`. The result is cached per
 * raw schema.
 */
export function resolveSchema(raw: RawSchema, components: Readonly<Record<string, RawSchema>> = {}): SchemaNode {
  return nodes.getOrInsertComputed(raw, () => new Node(raw, components))
}

class Node implements SchemaNode {
  readonly raw: RawSchema
  readonly ref: string | undefined
  readonly #components: Readonly<Record<string, RawSchema>>
  readonly #target: RawSchema
  #properties: ReadonlyMap<string, SchemaNode> | undefined
  #items: SchemaNode | undefined
  #additional: SchemaNode | undefined

  constructor(raw: RawSchema, components: Readonly<Record<string, RawSchema>>) {
    this.raw = raw
    this.#components = components
    const reference = raw.$ref ?? (raw.allOf?.length === 1 ? raw.allOf[0]!.$ref : undefined)
    this.ref = reference?.slice(reference.lastIndexOf('/') + 1)
    this.#target = (this.ref === undefined ? undefined : components[this.ref]) ?? raw
  }

  /** Reads a schema keyword. A keyword next to a `$ref` overrides the same keyword in the referenced component. */
  #get(keyword: string): unknown {
    return this.raw[keyword] ?? this.#target[keyword]
  }

  get type(): SchemaType | undefined {
    return this.#get('type') as SchemaType | undefined
  }

  get format(): string | undefined {
    return this.#get('format') as string | undefined
  }

  get properties(): ReadonlyMap<string, SchemaNode> {
    if (this.#properties === undefined) {
      const raw = this.#get('properties') as Record<string, RawSchema> | undefined
      this.#properties = raw
        ? new Map(Object.entries(raw).map(([name, schema]) => [name, resolveSchema(schema, this.#components)]))
        : empty
    }
    return this.#properties
  }

  get additionalProperties(): SchemaNode | undefined {
    const raw = this.#get('additionalProperties')
    if (raw === undefined || raw === false) return undefined
    return (this.#additional ??= resolveSchema(raw === true ? {} : (raw as RawSchema), this.#components))
  }

  get items(): SchemaNode | undefined {
    const raw = this.#get('items') as RawSchema | undefined
    return raw === undefined ? undefined : (this.#items ??= resolveSchema(raw, this.#components))
  }

  get required(): readonly string[] {
    return (this.#get('required') as string[] | undefined) ?? []
  }

  get enum(): readonly unknown[] | undefined {
    return this.#get('enum') as unknown[] | undefined
  }

  get default(): unknown {
    return this.#get('default')
  }

  get nullable(): boolean {
    return this.#get('nullable') === true
  }

  get patchStrategy(): readonly string[] {
    return ((this.#get('x-kubernetes-patch-strategy') as string | undefined) ?? '').split(',').filter(Boolean)
  }

  get patchMergeKey(): string | undefined {
    return this.#get('x-kubernetes-patch-merge-key') as string | undefined
  }

  get listType(): 'atomic' | 'set' | 'map' | undefined {
    return this.#get('x-kubernetes-list-type') as 'atomic' | 'set' | 'map' | undefined
  }

  get listMapKeys(): readonly string[] {
    return (this.#get('x-kubernetes-list-map-keys') as string[] | undefined) ?? []
  }

  get mapType(): 'atomic' | 'granular' | undefined {
    return this.#get('x-kubernetes-map-type') as 'atomic' | 'granular' | undefined
  }

  get preserveUnknownFields(): boolean {
    return this.#get('x-kubernetes-preserve-unknown-fields') === true
  }

  get intOrString(): boolean {
    return this.#get('x-kubernetes-int-or-string') === true || this.format === 'int-or-string'
  }

  get embeddedResource(): boolean {
    return this.#get('x-kubernetes-embedded-resource') === true
  }
}
