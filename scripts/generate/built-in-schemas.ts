// Prints the structural schemas that `builtIn()` embeds in a CRD. As in controller-gen, the schemas omit enums, and
// only list keys have defaults. The server applies enums and defaults when an operator creates the real object.
import type { GoField, GoType } from '../../packages/mock-server/src/lib/go/types.ts'

export interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>
  readonly required?: readonly string[]
  readonly [keyword: string]: unknown
}

interface Struct {
  readonly type: GoType
  readonly name: string
  readonly openApi: Schema
  readonly required: readonly string[]
}

const TIME = { type: 'string', format: 'date-time' }
const INT_OR_STRING = { 'x-kubernetes-int-or-string': true }
const ANY_OBJECT = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
const DECIMAL = String.raw`[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)`

/** Go types with their own JSON encoding. */
const CUSTOM_SCHEMAS: Readonly<Record<string, Schema>> = {
  FieldsV1: ANY_OBJECT,
  IntOrString: INT_OR_STRING,
  MicroTime: TIME,
  Quantity: { $ref: 'Quantity' },
  RawExtension: ANY_OBJECT,
  Time: TIME,
}

/** The embeddable types that are not Go structs. Each has a TypeScript type and a schema. */
const EXTRAS: Readonly<Record<string, readonly [type: string, schema: Schema]>> = {
  Conditions: [
    'k8s.Condition[]',
    {
      type: 'array',
      items: { $ref: 'Condition' },
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['type'],
    },
  ],
  IntOrString: ['number | string', INT_OR_STRING],
  Quantity: ['number | string', { ...INT_OR_STRING, pattern: `^${DECIMAL}([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$` }],
}

/** The validation markers of `metav1.Condition`, which OpenAPI leaves out. */
const CONSTRAINTS: Readonly<Record<string, Schema>> = {
  'Condition.type': {
    maxLength: 316,
    pattern: String.raw`^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$`,
  },
  'Condition.status': { enum: ['True', 'False', 'Unknown'] },
  'Condition.observedGeneration': { minimum: 0 },
  'Condition.reason': { minLength: 1, maxLength: 1024, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$' },
  'Condition.message': { maxLength: 32_768 },
}

/** The ObjectMeta fields that an embedded object keeps. The server sets the other fields on real objects. */
const METADATA = new Set(['name', 'generateName', 'namespace', 'labels', 'annotations', 'finalizers'])

/** Returns the schema of each struct, by name. No struct may be recursive. */
export function embeddableSchemas(structs: readonly Struct[]): Record<string, Schema> {
  const names = new Map(structs.map(({ type, name }) => [type.id, name]))
  const listKeys = listKeysOf(structs)
  return withoutCycles(
    Object.fromEntries(structs.map((struct) => [struct.name, structSchema(struct, names, listKeys)])),
  )
}

/** A CRD's schema cannot be recursive, so a field whose type contains the field's owner accepts any object. */
function withoutCycles(schemas: Record<string, Schema>): Record<string, Schema> {
  const contains = (type: string, part: string): boolean => {
    const parts = new Set([type])
    for (const each of parts) {
      for (const [, name] of JSON.stringify(schemas[each] ?? {}).matchAll(/"\$ref":"(\w+)"/g)) parts.add(name!)
    }
    return parts.has(part)
  }
  const anyObject = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
  return Object.fromEntries(
    Object.entries(schemas).map(([owner, schema]) => {
      const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => {
        const type = field['$ref']
        return [name, typeof type === 'string' && contains(type, owner) ? anyObject : field] as const
      })
      return [owner, { ...schema, properties: Object.fromEntries(fields) }]
    }),
  )
}

/**
 * Returns the declarations of the generated file.
 *
 * @param typeNames the names that have a TypeScript type. The schema of a type that Kubernetes has removed lacks one
 */
export function printSchemas(structs: Readonly<Record<string, Schema>>, typeNames: readonly string[]): string[] {
  const entries = [
    ...Object.entries(EXTRAS),
    ...Object.entries(structs).map(
      ([name, schema]) =>
        [name, [typeNames.includes(name) ? `k8s.${name}` : 'Record<string, unknown>', schema]] as const,
    ),
  ]
  const schemas = JSON.stringify(Object.fromEntries(entries.map(([name, [, schema]]) => [name, schema])))
  return [
    "import type * as k8s from '../../types.ts'",
    `export type BuiltInTypes = {\n${entries.map(([name, [type]]) => `  ${name}: ${type}\n`).join('')}}`,
    `/** The schemas by name, as JSON. A \`$ref\` is the name of another. */\nexport const SCHEMAS: string =\n  '${schemas.replaceAll('\\', '\\\\')}'`,
  ]
}

/** Returns every field that is a key of a map-type list, as `<Go type ID>.<field name>`. */
function listKeysOf(structs: readonly Struct[]): ReadonlySet<string> {
  return new Set(
    structs.flatMap(({ type: struct, openApi }) =>
      [...struct.fields.values()].flatMap(({ name, type }) => {
        const keys = (openApi.properties?.[name]?.['x-kubernetes-list-map-keys'] ?? []) as string[]
        return keys.map((key) => `${type.element!.id}.${key}`)
      }),
    ),
  )
}

function structSchema({ type, name, openApi, required }: Struct, names: Names, listKeys: ReadonlySet<string>): Schema {
  const fields = [...type.fields.values()].filter((field) => name !== 'ObjectMeta' || METADATA.has(field.name))
  const optionalKeys = fields.filter(
    (field) => listKeys.has(`${type.id}.${field.name}`) && !required.includes(field.name),
  )
  // The server rejects a CRD unless each list key is required or has a default.
  const defaultOf = (field: GoField): unknown =>
    optionalKeys.includes(field) ? openApi.properties?.[field.name]?.['default'] : undefined
  const allRequired = [
    ...required,
    ...optionalKeys.filter((key) => defaultOf(key) === undefined).map((key) => key.name),
  ]
  const properties = fields.map((field) => [
    field.name,
    {
      ...schemaOf(field.type, names),
      // Omit the list markers of a `[]byte` field, because it is a string in JSON.
      ...(field.type.kind !== 'bytes' && mergeTypes(openApi.properties?.[field.name] ?? {})),
      ...CONSTRAINTS[`${name}.${field.name}`],
      default: defaultOf(field),
    },
  ])
  return {
    type: 'object',
    properties: Object.fromEntries(properties),
    ...(allRequired.length > 0 && { required: allRequired }),
    ...mergeTypes(openApi),
  }
}

/** Returns the `x-kubernetes-list-*` and `x-kubernetes-map-*` keywords, which control server-side apply's merge. */
function mergeTypes(openApi: Schema): Schema {
  return Object.fromEntries(Object.entries(openApi).filter(([keyword]) => /^x-kubernetes-(list|map)-/.test(keyword)))
}

type Names = ReadonlyMap<string, string>

function schemaOf(type: GoType, names: Names): Schema {
  switch (type.kind) {
    case 'struct':
      return { $ref: names.get(type.id) }
    case 'pointer':
      return schemaOf(type.element!, names)
    case 'list':
      return { type: 'array', items: schemaOf(type.element!, names) }
    case 'map':
      return { type: 'object', additionalProperties: schemaOf(type.element!, names) }
    case 'string':
      return { type: 'string' }
    case 'bytes':
      return { type: 'string', format: 'byte' }
    case 'int':
      return { type: 'integer', format: type.bits === 64 ? 'int64' : 'int32' }
    case 'float':
      return { type: 'number' }
    case 'bool':
      return { type: 'boolean' }
    case 'any':
      return {}
    case 'custom': {
      const schema = CUSTOM_SCHEMAS[type.id.split('.').at(-1)!]
      if (!schema) throw new Error(`${type.id} has its own JSON encoding; add it to CUSTOM_SCHEMAS`)
      return schema
    }
  }
}
