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
  /**
   * The schema, if the version has one. Unknown fields are pruned from its default values, unless the CRD sets
   * `preserveUnknownFields`.
   */
  readonly schema: JsonSchemaProps | undefined
  readonly subresources: CustomResourceSubresources
  readonly version: CustomResourceDefinitionVersion
  #cel: CelValidator | undefined
  #compiled = false

  constructor(version: CustomResourceDefinitionVersion, preserveUnknownFields: boolean) {
    const schema = version.schema?.openAPIV3Schema
    this.name = version.name ?? ''
    this.version = version
    this.subresources = version.subresources ?? {}
    this.schema = schema === undefined || preserveUnknownFields ? schema : pruneDefaults(schema)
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
