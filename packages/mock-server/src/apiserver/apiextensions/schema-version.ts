import { newCelValidator, type CelValidator } from './rules/validator.ts'
import { pruneDefaults } from './defaulting.ts'
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
  CustomResourceSubresources,
  JsonSchemaProps,
} from './types.ts'

/** One version of a CRD, with its schema and its compiled CEL rules. */
export class SchemaVersion {
  readonly name: string
  readonly subresources: CustomResourceSubresources
  readonly version: CustomResourceDefinitionVersion
  readonly #preservesUnknownFields: boolean
  #pruned: JsonSchemaProps | undefined
  #cel: CelValidator | undefined
  #compiled = false

  constructor(version: CustomResourceDefinitionVersion, preserveUnknownFields: boolean) {
    this.name = version.name ?? ''
    this.version = version
    this.subresources = version.subresources ?? {}
    this.#preservesUnknownFields = preserveUnknownFields
  }

  /**
   * The schema, if the version has one. Unknown fields are pruned from its default values, unless the CRD sets
   * `preserveUnknownFields`. That happens on first use, because a test uses few of the CRDs that it loads.
   */
  get schema(): JsonSchemaProps | undefined {
    const schema = this.version.schema?.openAPIV3Schema
    return schema === undefined || this.#preservesUnknownFields ? schema : (this.#pruned ??= pruneDefaults(schema))
  }

  get hasStatus(): boolean {
    return this.subresources.status !== undefined
  }

  /** The schema's CEL rules, compiled on first use. */
  get cel(): CelValidator | undefined {
    if (!this.#compiled) {
      this.#compiled = true
      this.#cel = this.schema === undefined ? undefined : newCelValidator(this.schema, true)
    }
    return this.#cel
  }
}

const known = new WeakMap<object, ReadonlyMap<string, SchemaVersion>>()

/** The versions of a CRD by name, cached for each spec. */
export function schemaVersions(crd: CustomResourceDefinition): ReadonlyMap<string, SchemaVersion> {
  const spec = crd.spec ?? {}
  return known.getOrInsertComputed(spec, () => {
    const preserve = spec.preserveUnknownFields === true
    return new Map((spec.versions ?? []).map((version) => [version.name ?? '', new SchemaVersion(version, preserve)]))
  })
}
