// Describes the built-in kinds of one Kubernetes version as plain data. OpenAPI says which fields are required, but not
// which can be null, so field types come from the server's Go types.
import discovery from '../../packages/mock-server/data/resources.json' with { type: 'json' }
import { type GoField, type GoType, goType, goTypeOfSchema } from '../../packages/mock-server/src/lib/go/types.ts'
import { builtInSchemas, schemaOfKind } from '../../packages/mock-server/src/lib/schema/built-in.ts'
import { published } from '../../packages/mock-server/src/lib/schema/published.ts'
import { type Schema, embeddableSchemas } from './built-in-schemas.ts'

/** Go types with their own JSON encoding. */
const CUSTOM_TYPES: Readonly<Record<string, string>> = {
  FieldsV1: 'Record<string, unknown>',
  IntOrString: 'number | string',
  JSON: 'unknown',
  JSONSchemaPropsOrArray: 'JSONSchemaProps | JSONSchemaProps[]',
  JSONSchemaPropsOrBool: 'JSONSchemaProps | boolean',
  JSONSchemaPropsOrStringArray: 'JSONSchemaProps | string[]',
  MicroTime: 'string',
  // A placeholder, because reads and writes have different types.
  Quantity: 'Quantity',
  RawExtension: 'unknown',
  Time: 'string',
}

/** The kinds that only a subresource uses. */
const SUBRESOURCE_KINDS = ['api.authentication.v1.TokenRequest']

/** The TypeScript names that do not follow from the Go name, by Go type ID. */
const TYPE_NAMES: Readonly<Record<string, string>> = {
  'api.authentication.v1.TokenRequest': 'ServiceAccountTokenRequest',
  'api.scheduling.v1.WorkloadTopologyConstraint': 'TopologyConstraint',
}

/** Fields that OpenAPI calls required, but that validation allows to be empty. */
const NOT_ENFORCED: ReadonlySet<string> = new Set([
  'CSINodeSpec.drivers',
  'EventsV1Event.eventTime',
  'EventsV1EventSeries.lastObservedTime',
  'LimitRangeSpec.limits',
  'PodFailurePolicy.rules',
])

/**
 * Optional fields that the server sends while a feature gate is off, in a type that replaced a released one. They stay
 * required in the TypeScript types.
 */
const STILL_SENT: ReadonlySet<string> = new Set(['CounterRequirement.value'])

export interface Documented {
  readonly description?: string | undefined
}

export interface Field extends Documented {
  /** A TypeScript type. */
  readonly type: string
  /** A nullable field is also optional. */
  readonly presence: 'required' | 'optional' | 'nullable'
}

export interface Struct extends Documented {
  /** The ID of the Go type. */
  readonly id: string
  readonly fields: Readonly<Record<string, Field>>
}

export interface Resource<Type = string> {
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  readonly type: Type
}

export interface Model {
  /** By `apiVersion/kind`. */
  readonly resources: Readonly<Record<string, Resource>>
  /** By TypeScript name. */
  readonly structs: Readonly<Record<string, Struct>>
  /** The schemas of `builtIn()`, by TypeScript name. */
  readonly schemas: Readonly<Record<string, Schema>>
  /** The outermost lists that a strategic merge patch merges, outside the status. Each is `parent.name`. */
  readonly mergedLists: readonly string[]
}

export interface Upstream {
  readonly resources: readonly Resource<GoType>[]
  readonly subresourceKinds: readonly GoType[]
  /** The OpenAPI v3 components, which have no descriptions. */
  readonly schemas: Readonly<Record<string, Schema>>
  /** The OpenAPI v2 definitions. */
  readonly definitions: Readonly<Record<string, Documented & { properties?: Readonly<Record<string, Documented>> }>>
}

/** Maps a Go type's ID to its TypeScript name. */
type Names = ReadonlyMap<string, string>

/** The Kubernetes version in packages/mock-server/data. */
export const UPSTREAM: Upstream = {
  resources: builtInResources(),
  subresourceKinds: SUBRESOURCE_KINDS.map(goTypeOf),
  schemas: builtInSchemas(),
  definitions: (await published()).v2['definitions'] as Upstream['definitions'],
}

/**
 * @param releasedNames these types keep their names, even if Kubernetes adds or removes a namesake
 * @param released the released schemas by name, which decide which fields of a released type are required
 */
export function modelOf(
  { resources, subresourceKinds, schemas, definitions }: Upstream,
  releasedNames: Names,
  released: Readonly<Record<string, Schema>>,
): Model {
  const kinds = resources.map(({ type }) => type)
  const resourceParts = reachableTypes(kinds)
  const types = reachableTypes([...kinds, ...subresourceKinds])
    .filter(({ kind }) => kind === 'struct')
    .sort((a, b) => (a.id < b.id ? -1 : 1))
  const names = new Map([...releasedNames, ...Object.entries(TYPE_NAMES)])
  const unnamed = types.filter(({ id }) => !names.has(id))
  // A type that has moved within its group, such as from v1alpha3 to v1, inherits the name that became free.
  const hasMoved = (old: string): boolean =>
    !types.some(({ id }) => id === old) && unnamed.some(({ id }) => withoutVersion(id) === withoutVersion(old))
  const taken = new Set([...names].flatMap(([id, name]) => (hasMoved(id) ? [] : name)))
  for (const type of unnamed) names.set(type.id, uniqueName(type, types, kinds, taken))

  const structs = types.map((type) => {
    const name = names.get(type.id)!
    const openApi = schemas[`io.k8s.${type.id}`] ?? {}
    const required = [...type.fields.values()].filter((field) => isRequired(name, field, openApi))
    return { type, name, openApi, required: required.map((field) => field.name) }
  })
  const describe = ({ id, fields }: GoType, struct: string, required: readonly string[]): Struct => {
    const { description, properties } = definitions[`io.k8s.${id}`] ?? {}
    const entries = [...fields].map(([name, field]): [string, Field] => {
      const unset = isNullWhenUnset(field) ? 'nullable' : 'optional'
      const presence = isRequiredInType(struct, field, required, released[struct]) ? 'required' : unset
      return [name, { type: printType(field.type, names), presence, description: properties?.[name]?.description }]
    })
    return { id, description, fields: Object.fromEntries(entries) }
  }
  return {
    resources: Object.fromEntries(
      resources.map((one) => [`${one.apiVersion}/${one.kind}`, { ...one, type: names.get(one.type.id)! }]),
    ),
    structs: Object.fromEntries(structs.map(({ name, type, required }) => [name, describe(type, name, required)])),
    // Exclude the apiextensions types, because they are recursive and a CRD's schema cannot be.
    schemas: embeddableSchemas(
      structs.filter(({ type }) => resourceParts.includes(type) && !type.id.startsWith('apiextensions')),
    ),
    mergedLists: [...new Set(kinds.flatMap((kind) => mergedListsOf(kind, '', schemas)))].sort(),
  }
}

function mergedListsOf({ id, fields }: GoType, parent: string, schemas: Upstream['schemas']): string[] {
  return [...fields].flatMap(([name, { type }]) => {
    if (!parent && name === 'status') return []
    const strategy = schemas[`io.k8s.${id}`]?.properties?.[name]?.['x-kubernetes-patch-strategy'] as string | undefined
    if (type.kind === 'list') return strategy?.includes('merge') ? [`${parent}.${name}`] : []
    return mergedListsOf(type.kind === 'pointer' ? type.element! : type, name, schemas)
  })
}

function withoutVersion(id: string): string {
  return id.replace(/\.v\d\w*\../, '.')
}

function builtInResources(): Resource<GoType>[] {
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

function shortName({ id }: GoType): string {
  return id.split('.').at(-1)!
}

/**
 * Returns a new struct's TypeScript name. If Go packages share a name, a top-level kind has priority for it, followed by
 * the core group's struct. The other structs are prefixed with their group and version.
 */
function uniqueName(
  struct: GoType,
  all: readonly GoType[],
  kinds: readonly GoType[],
  taken: ReadonlySet<string>,
): string {
  const namesakes = all.filter((other) => shortName(other) === shortName(struct))
  const namesakeKinds = namesakes.filter((other) => kinds.includes(other))
  const candidates = namesakeKinds.length > 0 ? namesakeKinds : namesakes
  const preferred = candidates.length === 1 ? candidates[0] : candidates.find(({ id }) => id.startsWith('api.core.'))
  if (struct === preferred && !taken.has(shortName(struct))) return shortName(struct)
  const parts = struct.id.split('.').slice(-3)
  return parts.map((part) => part[0]!.toUpperCase() + part.slice(1)).join('')
}

function isRequired(struct: string, field: GoField, { required = [] }: Schema): boolean {
  const isEnforced = required.includes(field.name) && !NOT_ENFORCED.has(`${struct}.${field.name}`)
  // OpenAPI calls the type and status of some conditions optional, but the server always sends them.
  const isConditionKey = struct.endsWith('Condition') && ['type', 'status'].includes(field.name) && !field.omitEmpty
  return isEnforced || isConditionKey
}

/**
 * Reads and writes share a type, so a change in either direction would break programs. A released type therefore gains
 * no required field, and loses one only if the server can now omit it.
 */
function isRequiredInType(
  struct: string,
  field: GoField,
  required: readonly string[],
  released: Schema | undefined,
): boolean {
  if (STILL_SENT.has(`${struct}.${field.name}`)) return true
  if (released === undefined) return required.includes(field.name)
  const isAlwaysSent = !field.omitZero && (!field.omitEmpty || field.type.kind === 'struct')
  return (released.required ?? []).includes(field.name) && (isAlwaysSent || required.includes(field.name))
}

function isNullWhenUnset({ type, omitEmpty, omitZero }: GoField): boolean {
  if (omitZero) return false
  // Times are structs, which `omitempty` never omits.
  if (type.kind === 'custom') return shortName(type).endsWith('Time')
  return !omitEmpty && ['pointer', 'list', 'map', 'bytes'].includes(type.kind)
}

function printType(type: GoType, names: Names): string {
  switch (type.kind) {
    case 'struct':
      return names.get(type.id)!
    case 'pointer':
      return printType(type.element!, names)
    case 'list': {
      const element = printType(type.element!, names)
      return element.includes('|') ? `(${element})[]` : `${element}[]`
    }
    case 'map':
      return `Record<string, ${printType(type.element!, names)}>`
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
      const custom = CUSTOM_TYPES[shortName(type)]
      if (!custom) throw new Error(`${type.id} has its own JSON encoding; add it to CUSTOM_TYPES`)
      return custom
    }
  }
}
