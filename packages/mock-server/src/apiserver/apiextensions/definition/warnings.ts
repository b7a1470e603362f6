import { supportedFormat } from '../../../lib/validation/formats.ts'
import { compareUtf8, goQuote, stringifyJSON } from '@freshread/core/apiserver'
import type { CustomResourceDefinition, JsonSchemaProps } from '../types.ts'
import { schemaHas } from './schema-walk.ts'

/**
 * Returns the warnings for a CRD. On an update, warnings that the old CRD also caused are omitted
 * (`pkg/registry/customresourcedefinition: WarningsOnUpdate`).
 */
export function definitionWarnings(crd: CustomResourceDefinition, old: CustomResourceDefinition | undefined): string[] {
  const before = new Set(old === undefined ? [] : [...unrecognizedFormats(old), ...nonScalarSets(old)])
  return [...unrecognizedFormats(crd), ...nonScalarSets(crd)].filter((warning) => !before.has(warning))
}

function visitSchemas(crd: CustomResourceDefinition, visit: (schema: JsonSchemaProps) => void): void {
  const versions = crd.spec?.versions ?? []
  const schemas = versions.flatMap(({ schema }): JsonSchemaProps[] =>
    schema?.openAPIV3Schema ? [schema.openAPIV3Schema] : [],
  )
  // If all versions have the same schema, visit it only once.
  const texts = new Set(schemas.length > 1 ? schemas.map(stringifyJSON) : [])
  for (const schema of texts.size === 1 ? schemas.slice(0, 1) : schemas) {
    schemaHas(schema, (node) => {
      visit(node)
      return false
    })
  }
}

function unrecognizedFormats(crd: CustomResourceDefinition): string[] {
  const warnings: string[] = []
  visitSchemas(crd, (schema) => {
    if (!schema.format) return
    const { 'x-kubernetes-int-or-string': _, ...plain } = schema
    if (supportedFormat(plain) === '') warnings.push(`unrecognized format ${goQuote(schema.format)}`)
  })
  return warnings
}

function nonScalarSets(crd: CustomResourceDefinition): string[] {
  const warnings = new Set<string>()
  visitSchemas(crd, (schema) => {
    const type = schema.items?.type
    if (schema['x-kubernetes-list-type'] !== 'set' || (type !== 'object' && type !== 'array')) return
    warnings.add(
      `x-kubernetes-list-type: set for items of type "${type}" is not supported by server-side apply or CEL validation rules`,
    )
  })
  return [...warnings].sort(compareUtf8)
}
