// Prints TypeScript types for the built-in kinds. OpenAPI says which fields are required, but not which can be null,
// so field types come from the server's Go types.
import discovery from '../packages/mock-server/data/resources.json' with { type: 'json' }
import { type GoField, type GoType, goType, goTypeOfSchema } from '../packages/mock-server/src/lib/go/types.ts'
import { builtInSchemas, schemaOfKind } from '../packages/mock-server/src/lib/schema/built-in.ts'
import { published } from '../packages/mock-server/src/lib/schema/published.ts'
import { printSchemas } from './built-in-schemas.ts'

const BANNER = '// Generated from packages/mock-server/data by `pnpm generate types`. Do not edit.'
const IMPORT = "import type * as k8s from './objects.generated.ts'"

/** Go types with their own JSON encoding. */
const CUSTOM_TYPES: Readonly<Record<string, string>> = {
  FieldsV1: 'Record<string, unknown>',
  IntOrString: 'number | string',
  JSON: 'unknown',
  JSONSchemaPropsOrArray: 'JSONSchemaProps | JSONSchemaProps[]',
  JSONSchemaPropsOrBool: 'JSONSchemaProps | boolean',
  JSONSchemaPropsOrStringArray: 'JSONSchemaProps | string[]',
  MicroTime: 'string',
  Quantity: 'string',
  RawExtension: 'unknown',
  Time: 'string',
}

/**
 * TypeScript names for the kinds that only a subresource uses, by Go type ID. Their Go names may clash with types that
 * we have already released.
 */
const SUBRESOURCE_KINDS: Readonly<Record<string, string>> = {
  'api.authentication.v1.TokenRequest': 'ServiceAccountTokenRequest',
}

/** Fields that OpenAPI calls required, but that validation allows to be empty. */
const NOT_ENFORCED: ReadonlySet<string> = new Set([
  'CSINodeSpec.drivers',
  'EventsV1Event.eventTime',
  'EventsV1EventSeries.lastObservedTime',
  'LimitRangeSpec.limits',
  'PodFailurePolicy.rules',
])

interface Described {
  readonly description?: string
  readonly properties?: Readonly<Record<string, Described>>
}

const definitions = (await published()).v2['definitions'] as Readonly<Record<string, Described>>

/** Maps a Go type's ID to its TypeScript name. */
type Names = ReadonlyMap<string, string>

interface Resource {
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  readonly type: GoType
}

/** Returns the contents of each generated file, by its path in the repository. */
export function builtInTypeFiles(): Record<string, string> {
  const resources = builtInResources()
  const kinds = resources.map(({ type }) => type)
  const resourceParts = reachableTypes(kinds)
  const structs = reachableTypes([...kinds, ...Object.keys(SUBRESOURCE_KINDS).map(goTypeOf)])
    .filter(({ kind }) => kind === 'struct')
    .sort((a, b) => (a.id < b.id ? -1 : 1))
  const namedByGo = structs.filter(({ id }) => !SUBRESOURCE_KINDS[id])
  const names = new Map(
    structs.map((struct) => [struct.id, SUBRESOURCE_KINDS[struct.id] ?? uniqueName(struct, namedByGo, kinds)]),
  )
  const lookup = (key: 'kind' | 'plural'): string[] =>
    resources.map((resource) => `'${resource.apiVersion}/${resource[key]}': k8s.${names.get(resource.type.id)}`)
  const namesByVersion = (key: 'kind' | 'plural'): string[] =>
    [...Map.groupBy(resources, ({ apiVersion }) => apiVersion)].map(
      ([apiVersion, members]) => `'${apiVersion}': ${members.map((resource) => `'${resource[key]}'`).join(' | ')}`,
    )
  const objectTypes = structs.map((struct) => {
    const definition = definitions[`io.k8s.${struct.id}`]
    const members = [...struct.fields.values()].map(
      (field) =>
        printComment(definition?.properties?.[field.name], '  ') +
        printField(struct, field, names, printType(field.type, names)),
    )
    return printComment(definition) + printObjectType(names.get(struct.id)!, members)
  })
  // Exclude the apiextensions types, because they are recursive and a CRD's schema cannot be.
  const embeddable = structs
    .filter((type) => resourceParts.includes(type) && !type.id.startsWith('apiextensions'))
    .map((type) => ({
      type,
      name: names.get(type.id)!,
      required: [...type.fields.values()].filter((field) => isRequired(type, field, names)).map(({ name }) => name),
    }))
  return {
    'packages/client/src/api/types/plurals.generated.ts': printPlurals(resources),
    'packages/client/src/extension/resource/built-in.generated.ts': printFile(printSchemas(embeddable)),
    'packages/client/src/api/types/inputs.generated.ts': printInputs(resources, structs, names),
    'packages/client/src/api/types/objects.generated.ts': printFile(objectTypes),
    'packages/client/src/api/types/built-in.generated.ts': printFile([
      IMPORT,
      printObjectType('BuiltInKinds', lookup('kind')),
      printObjectType('BuiltInResources', lookup('plural')),
    ]),
    'packages/client/src/api/types/names.generated.ts': printFile([
      printObjectType('KindsByVersion', namesByVersion('kind')),
      printObjectType('PluralsByVersion', namesByVersion('plural')),
    ]),
  }
}

/**
 * Prints the types that writes accept. Each struct that contains a quantity gets a variant that also allows a number.
 */
function printInputs(resources: readonly Resource[], structs: readonly GoType[], names: Names): string {
  const inputs = structs.filter(containsQuantity)
  const inputNames = new Map(inputs.map(({ id }) => [id, `${names.get(id)}Input`]))
  const inputTypes = inputs.map((struct) => {
    const fields = [...struct.fields.values()].filter(({ type }) => containsQuantity(type))
    const members = fields.map((field) => {
      const type = printType(field.type, inputNames, { Quantity: 'number | string' })
      return `  ${printField(struct, field, names, type)}\n`
    })
    const keys = fields.map(({ name }) => `'${name}'`).join(' | ')
    return `type ${inputNames.get(struct.id)} = Omit<k8s.${names.get(struct.id)}, ${keys}> & {\n${members.join('')}}`
  })
  const pairs = resources
    .filter(({ type }) => containsQuantity(type))
    .map(({ type: { id } }) => `\n  | [object: k8s.${names.get(id)}, input: ${inputNames.get(id)}]`)
  return printFile([IMPORT, ...inputTypes, `export type BuiltInInputs =${pairs.join('')}`])
}

/** The plurals of each API version, and the cluster-scoped kinds. A resource is listed under the first version that has it. */
function printPlurals(resources: readonly Resource[]): string {
  const first = resources.filter((one) => one === resources.find(({ plural }) => plural === one.plural))
  const lines = [...Map.groupBy(first, ({ apiVersion }) => apiVersion)].map(
    ([apiVersion, group]) => `  '${apiVersion}': '${group.map(({ plural }) => plural).join(' ')}',\n`,
  )
  const clusterScoped = first.filter(({ namespaced }) => !namespaced).map(({ kind }) => kind)
  return printFile([
    `export const BUILT_IN_PLURALS: Readonly<Record<string, string>> = {\n${lines.join('')}}`,
    `export const CLUSTER_SCOPED_KINDS: string = '${clusterScoped.join(' ')}'`,
  ])
}

function builtInResources(): Resource[] {
  return Object.values(discovery.lists).flatMap(({ groupVersion: apiVersion, resources }) => {
    const [version = '', group = ''] = apiVersion.split('/').toReversed()
    return resources
      .filter(({ name }) => !name.includes('/'))
      .map(({ name: plural, kind, namespaced }) => {
        const type = goTypeOfSchema(schemaOfKind(group, version, kind))
        if (!type) throw new Error(`No Go type for ${apiVersion} ${kind}; regenerate packages/mock-server/data`)
        return { apiVersion, kind, plural, namespaced, type }
      })
  })
}

function goTypeOf(id: string): GoType {
  const type = goType(id)
  if (!type) throw new Error(`No Go type ${id}; regenerate packages/mock-server/data`)
  return type
}

function reachableTypes(roots: readonly GoType[]): GoType[] {
  const types = new Set(roots)
  for (const { element, fields } of types) {
    if (element) types.add(element)
    for (const field of fields.values()) types.add(field.type)
  }
  return [...types]
}

function containsQuantity(root: GoType): boolean {
  return reachableTypes([root]).some((type) => type.kind === 'custom' && shortName(type) === 'Quantity')
}

function shortName({ id }: GoType): string {
  return id.split('.').at(-1)!
}

/**
 * Returns a struct's TypeScript name. If Go packages share a name, a top-level kind has priority for it, followed by
 * the core group's struct. The other structs are prefixed with their group and version.
 */
function uniqueName(struct: GoType, all: readonly GoType[], kinds: readonly GoType[]): string {
  const namesakes = all.filter((other) => shortName(other) === shortName(struct))
  const namesakeKinds = namesakes.filter((other) => kinds.includes(other))
  const candidates = namesakeKinds.length > 0 ? namesakeKinds : namesakes
  const preferred = candidates.length === 1 ? candidates[0] : candidates.find(({ id }) => id.startsWith('api.core.'))
  if (struct === preferred) return shortName(struct)
  const parts = struct.id.split('.').slice(-3)
  return parts.map((part) => part[0]!.toUpperCase() + part.slice(1)).join('')
}

function printField(struct: GoType, field: GoField, names: Names, type: string): string {
  const key = field.name.includes('-') ? `'${field.name}'` : field.name
  if (isRequired(struct, field, names)) return `${key}: ${type}`
  return `${key}?: ${type}${isNullWhenUnset(field) ? ' | null' : ''}`
}

function isRequired(struct: GoType, field: GoField, names: Names): boolean {
  const isEnforced =
    builtInSchemas()[`io.k8s.${struct.id}`]?.required?.includes(field.name) &&
    !NOT_ENFORCED.has(`${names.get(struct.id)}.${field.name}`)
  // OpenAPI calls the type and status of some conditions optional, but the server always sends them.
  const isConditionKey = struct.id.endsWith('Condition') && ['type', 'status'].includes(field.name) && !field.omitEmpty
  return isEnforced || isConditionKey
}

function isNullWhenUnset({ type, omitEmpty, omitZero }: GoField): boolean {
  if (omitZero) return false
  // Times are structs, which `omitempty` never omits.
  if (type.kind === 'custom') return shortName(type).endsWith('Time')
  return !omitEmpty && ['pointer', 'list', 'map', 'bytes'].includes(type.kind)
}

function printType(type: GoType, names: Names, customTypes = CUSTOM_TYPES): string {
  switch (type.kind) {
    case 'struct':
      return names.get(type.id)!
    case 'pointer':
      return printType(type.element!, names, customTypes)
    case 'list': {
      const element = printType(type.element!, names, customTypes)
      return element.includes('|') ? `(${element})[]` : `${element}[]`
    }
    case 'map':
      return `Record<string, ${printType(type.element!, names, customTypes)}>`
    case 'string':
    case 'bytes':
      return 'string'
    case 'int':
    case 'float':
      return 'number'
    case 'bool':
      return 'boolean'
    case 'any':
      return 'unknown'
    case 'custom': {
      const custom = customTypes[shortName(type)]
      if (!custom) throw new Error(`${type.id} has its own JSON encoding; add it to CUSTOM_TYPES`)
      return custom
    }
  }
}

/** A doc comment, followed by the indentation of the declaration that it describes. */
function printComment({ description = '' }: Described = {}, indent = ''): string {
  // Escape a leading "@", or the word would become a JSDoc tag.
  const text = description
    .trim()
    .replaceAll('*/', '*\\/')
    .replaceAll(/(?<=^|\s)@/g, '\\@')
  if (!text) return ''
  const lines = text.split('\n').map((line) => ` * ${line}`.trimEnd())
  const comment = lines.length === 1 ? [`/** ${text} */`] : ['/**', ...lines, ' */']
  return comment.map((line) => `${line}\n${indent}`).join('')
}

/** Prints a type alias rather than an interface, because an interface cannot be cast to `Record<string, unknown>`. */
function printObjectType(name: string, members: readonly string[]): string {
  if (members.length === 0) return `export type ${name} = object`
  return `export type ${name} = {\n${members.map((member) => `  ${member}\n`).join('')}}`
}

function printFile(declarations: readonly string[]): string {
  return `${[BANNER, ...declarations].join('\n\n')}\n`
}
