import { PrintedValue } from '@freshread/core/apiserver'
import { goMapJSON } from '../../../lib/go/text.ts'
import type {
  CustomResourceColumnDefinition,
  CustomResourceSubresources,
  JsonSchemaProps,
  ValidationRule,
} from '../types.ts'
import type { InternalVersion } from './internal-spec.ts'

/*
 * Formats values as Go prints the internal API types in error messages.
 */

function orNull(value: unknown): string {
  return goMapJSON(value ?? null)
}

function fields(...pairs: readonly (readonly [string, string])[]): string {
  return `{${pairs.map(([name, value]) => `"${name}":${value}`).join(',')}}`
}

function listOf<T>(list: readonly T[] | undefined, print: (item: T) => string): string {
  return list === undefined ? 'null' : `[${list.map(print).join(',')}]`
}

/** Formats a CRD's versions for an error message, as Go prints the internal API type. */
export function printVersions(versions: readonly InternalVersion[] | undefined): PrintedValue {
  const text = listOf(versions, (version) =>
    fields(
      ['Name', goMapJSON(version.name)],
      ['Served', String(version.served)],
      ['Storage', String(version.storage)],
      ['Deprecated', String(version.deprecated)],
      ['DeprecationWarning', orNull(version.deprecationWarning)],
      [
        'Schema',
        version.schema === undefined ? 'null' : fields(['OpenAPIV3Schema', schemaText(version.schema.openAPIV3Schema)]),
      ],
      ['Subresources', subresourcesText(version.subresources)],
      ['AdditionalPrinterColumns', listOf(version.additionalPrinterColumns, columnText)],
      [
        'SelectableFields',
        listOf(version.selectableFields, (field) => fields(['JSONPath', goMapJSON(field.jsonPath ?? '')])),
      ],
    ),
  )
  return new PrintedValue(text)
}

function columnText(column: CustomResourceColumnDefinition): string {
  return fields(
    ['Name', goMapJSON(column.name ?? '')],
    ['Type', goMapJSON(column.type ?? '')],
    ['Format', goMapJSON(column.format ?? '')],
    ['Description', goMapJSON(column.description ?? '')],
    ['Priority', String(column.priority ?? 0)],
    ['JSONPath', goMapJSON(column.jsonPath ?? '')],
  )
}

function subresourcesText(subresources: CustomResourceSubresources | undefined): string {
  if (subresources === undefined) return 'null'
  const { scale, status } = subresources
  return fields(
    ['Status', status === undefined ? 'null' : '{}'],
    [
      'Scale',
      scale === undefined
        ? 'null'
        : fields(
            ['SpecReplicasPath', goMapJSON(scale.specReplicasPath ?? '')],
            ['StatusReplicasPath', goMapJSON(scale.statusReplicasPath ?? '')],
            ['LabelSelectorPath', orNull(scale.labelSelectorPath)],
          ),
    ],
  )
}

function ruleText(rule: ValidationRule): string {
  return fields(
    ['Rule', goMapJSON(rule.rule ?? '')],
    ['Message', goMapJSON(rule.message ?? '')],
    ['MessageExpression', goMapJSON(rule.messageExpression ?? '')],
    ['Reason', orNull(rule.reason)],
    ['FieldPath', goMapJSON(rule.fieldPath ?? '')],
    ['OptionalOldSelf', orNull(rule.optionalOldSelf)],
  )
}

/** Formats a CEL rule for an error message, as Go prints the internal API type. */
export function printRule(rule: ValidationRule): PrintedValue {
  return new PrintedValue(ruleText(rule))
}

/** Formats a schema for an error message, as Go prints the internal API type. Unset fields are printed too. */
export function printSchema(schema: JsonSchemaProps): PrintedValue {
  return new PrintedValue(schemaText(schema))
}

function schemaText(schema: JsonSchemaProps | undefined): string {
  if (schema === undefined) return 'null'
  const map = (schemas: Readonly<Record<string, JsonSchemaProps>> | undefined): string =>
    schemas === undefined
      ? 'null'
      : `{${Object.keys(schemas)
          .sort()
          .map((name) => `${goMapJSON(name)}:${schemaText(schemas[name])}`)
          .join(',')}}`
  const orBool = (value: JsonSchemaProps | boolean | undefined): string => {
    if (value === undefined) return 'null'
    const isSchema = typeof value === 'object'
    return fields(['Allows', String(isSchema || value)], ['Schema', isSchema ? schemaText(value) : 'null'])
  }
  const text = (value: string | undefined): string => goMapJSON(value ?? '')
  const flag = (value: boolean | undefined): string => String(value ?? false)
  return fields(
    ['ID', text(schema.id)],
    ['Schema', text(schema.$schema)],
    ['Ref', orNull(schema.$ref)],
    ['Description', text(schema.description)],
    ['Type', text(schema.type)],
    ['Nullable', flag(schema.nullable)],
    ['Format', text(schema.format)],
    ['Title', text(schema.title)],
    ['Default', orNull(schema.default)],
    ['Maximum', orNull(schema.maximum)],
    ['ExclusiveMaximum', flag(schema.exclusiveMaximum)],
    ['Minimum', orNull(schema.minimum)],
    ['ExclusiveMinimum', flag(schema.exclusiveMinimum)],
    ['MaxLength', orNull(schema.maxLength)],
    ['MinLength', orNull(schema.minLength)],
    ['Pattern', text(schema.pattern)],
    ['MaxItems', orNull(schema.maxItems)],
    ['MinItems', orNull(schema.minItems)],
    ['UniqueItems', flag(schema.uniqueItems)],
    ['MultipleOf', orNull(schema.multipleOf)],
    ['Enum', orNull(schema.enum)],
    ['MaxProperties', orNull(schema.maxProperties)],
    ['MinProperties', orNull(schema.minProperties)],
    ['Required', orNull(schema.required)],
    [
      'Items',
      schema.items === undefined ? 'null' : fields(['Schema', schemaText(schema.items)], ['JSONSchemas', 'null']),
    ],
    ['AllOf', listOf(schema.allOf, schemaText)],
    ['OneOf', listOf(schema.oneOf, schemaText)],
    ['AnyOf', listOf(schema.anyOf, schemaText)],
    ['Not', schemaText(schema.not)],
    ['Properties', map(schema.properties)],
    ['AdditionalProperties', orBool(schema.additionalProperties)],
    ['PatternProperties', map(schema.patternProperties)],
    ['Dependencies', orNull(schema.dependencies)],
    ['AdditionalItems', orBool(schema.additionalItems)],
    ['Definitions', map(schema.definitions)],
    [
      'ExternalDocs',
      schema.externalDocs === undefined
        ? 'null'
        : fields(['Description', text(schema.externalDocs.description)], ['URL', text(schema.externalDocs.url)]),
    ],
    ['Example', orNull(schema.example)],
    ['XPreserveUnknownFields', orNull(schema['x-kubernetes-preserve-unknown-fields'])],
    ['XEmbeddedResource', flag(schema['x-kubernetes-embedded-resource'])],
    ['XIntOrString', flag(schema['x-kubernetes-int-or-string'])],
    ['XListMapKeys', orNull(schema['x-kubernetes-list-map-keys'])],
    ['XListType', orNull(schema['x-kubernetes-list-type'])],
    ['XMapType', orNull(schema['x-kubernetes-map-type'])],
    ['XValidations', listOf(schema['x-kubernetes-validations'], ruleText)],
  )
}
