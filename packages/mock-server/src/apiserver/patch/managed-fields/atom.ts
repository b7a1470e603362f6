import { onceForEach } from '../../../lib/memoize.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'

type Scalar = 'numeric' | 'string' | 'boolean' | 'untyped'

/**
 * The type of a value for merging and field ownership (`structured-merge-diff: schema/elements.go: Atom`). The value may
 * be a scalar if `scalar` is set, a list if `list` is set, and a map if `map` is set.
 */
export interface Atom {
  readonly scalar: Scalar | undefined
  readonly list: ListAtom | undefined
  readonly map: MapAtom | undefined
}

/** A list type. `keys` is empty if the list is atomic or is a set of scalars. */
export interface ListAtom {
  readonly associative: boolean
  /** The key fields, in the order in which the schema lists them. */
  readonly keys: readonly KeyField[]
  readonly element: Atom
}

/** A key field of an associative list. */
export interface KeyField {
  readonly name: string
  /** The key value to use for a list item that omits this field. */
  readonly default: unknown
}

/** The type of a JSON object, which can have declared fields (a struct), arbitrary keys (a map), or both. */
export interface MapAtom {
  readonly atomic: boolean
  /** Returns the type of a declared field. */
  readonly field: (name: string) => Atom | undefined
  /** The type of undeclared fields; `undefined` forbids them. */
  readonly element: Atom | undefined
  /** Whether the map has no declared fields and accepts arbitrary content. */
  readonly untyped: boolean
}

const noField = (): undefined => undefined

/** The type that accepts any value. The value is atomic, so it is owned and replaced as a whole. */
const untypedAtomic: Atom = {
  scalar: 'untyped',
  get list() {
    return untypedList
  },
  get map() {
    return untypedMap
  },
}

const untypedList: ListAtom = { associative: false, keys: [], element: untypedAtomic }
const untypedMap: MapAtom = { atomic: true, field: noField, element: untypedAtomic, untyped: false }

/** The type of values without a schema: maps are granular, and lists are atomic. */
export const deduced: Atom = {
  scalar: 'untyped',
  list: untypedList,
  get map() {
    return deducedMap
  },
}

const deducedMap: MapAtom = { atomic: false, field: noField, element: deduced, untyped: true }

function scalarAtom(scalar: Scalar): Atom {
  return { scalar, list: undefined, map: undefined }
}

const untypedScalar = scalarAtom('untyped')
const scalars: Readonly<Record<string, Atom>> = {
  integer: scalarAtom('numeric'),
  number: scalarAtom('numeric'),
  boolean: scalarAtom('boolean'),
  string: scalarAtom('string'),
}

const quantity = 'io.k8s.apimachinery.pkg.api.resource.Quantity'
const rawExtension = 'io.k8s.apimachinery.pkg.runtime.RawExtension'

const strict = onceForEach((schema: SchemaNode) => makeAtom(schema, false))
const preserving = onceForEach((schema: SchemaNode) => makeAtom(schema, true))

/**
 * Converts a schema to an atom (`kube-openapi: pkg/schemaconv/openapi.go`). `preserve` allows undeclared fields. The flag
 * is true for all descendants of a node with `x-kubernetes-preserve-unknown-fields`.
 */
export function atomOf(schema: SchemaNode | undefined, preserve: boolean = false): Atom {
  if (schema === undefined) return deduced
  return preserve ? preserving(schema) : strict(schema)
}

function makeAtom(schema: SchemaNode, inherited: boolean): Atom {
  if (schema.ref === quantity) return untypedScalar
  if (schema.ref === rawExtension) return untypedAtomic
  const preserve = inherited || schema.preserveUnknownFields
  switch (schema.type) {
    case undefined:
      return { scalar: 'untyped', list: listAtom(schema, preserve), map: mapAtom(schema, preserve) }
    case 'object':
      return { scalar: undefined, list: undefined, map: mapAtom(schema, preserve) }
    case 'array':
      return { scalar: undefined, list: listAtom(schema, preserve), map: undefined }
    case 'string':
      return schema.format === undefined || schema.format === 'byte' ? scalars['string']! : untypedScalar
    default:
      return scalars[schema.type] ?? untypedScalar
  }
}

function mapAtom(schema: SchemaNode, preserve: boolean): MapAtom {
  const properties = schema.properties
  // Cache the field types, because every object looks up the same names.
  const fields = new Map<string, Atom>()
  const additional = schema.additionalProperties
  const open = additional === undefined && schema.raw.additionalProperties !== false
  const free = open && (preserve || properties.size === 0)
  const embedded = schema.embeddedResource
  return {
    atomic: schema.mapType === 'atomic',
    field(name) {
      const known = fields.get(name)
      if (known !== undefined) return known
      const own = properties.get(name)
      const atom = (embedded ? typeMeta(name) : undefined) ?? (own === undefined ? undefined : atomOf(own, preserve))
      if (atom !== undefined) fields.set(name, atom)
      return atom
    },
    get element() {
      if (free) return deduced
      return additional === undefined ? undefined : isAnything(additional) ? deduced : atomOf(additional, preserve)
    },
    untyped: free && properties.size === 0 && !embedded,
  }
}

/** Whether a schema is empty, which is how `additionalProperties: true` is represented. */
function isAnything(schema: SchemaNode): boolean {
  for (const _ in schema.raw) return false
  return true
}

function listAtom(schema: SchemaNode, preserve: boolean): ListAtom {
  const items = schema.items
  const { associative, keys } = listRelationship(schema)
  return {
    associative,
    keys: keys.map((name) => ({ name, default: items?.properties.get(name)?.default })),
    get element() {
      return items === undefined ? untypedAtomic : atomOf(items, preserve)
    },
  }
}

/**
 * Determines whether a list is atomic, a set or keyed. Uses `x-kubernetes-list-type` if it is set, and otherwise the
 * list's strategic merge patch strategy and merge key.
 */
function listRelationship(schema: SchemaNode): { associative: boolean; keys: readonly string[] } {
  switch (schema.listType) {
    case 'atomic':
      return { associative: false, keys: [] }
    case 'set':
      return { associative: true, keys: [] }
    case 'map':
      return { associative: true, keys: schema.listMapKeys }
  }
  if (!schema.patchStrategy.includes('merge')) return { associative: false, keys: [] }
  const key = schema.patchMergeKey
  return { associative: true, keys: key === undefined ? [] : [key] }
}

function fieldsAtom(fields: Readonly<Record<string, Atom>>): Atom {
  const known = new Map(Object.entries(fields))
  return {
    scalar: undefined,
    list: undefined,
    map: { atomic: false, field: (name) => known.get(name), element: undefined, untyped: false },
  }
}

function mapOf(element: Atom): Atom {
  return { scalar: undefined, list: undefined, map: { atomic: false, field: noField, element, untyped: false } }
}

function listOf(element: Atom, associative: boolean, keys: readonly string[]): Atom {
  const list: ListAtom = { associative, keys: keys.map((name) => ({ name, default: undefined })), element }
  return { scalar: undefined, list, map: undefined }
}

const text = scalars['string']!
const integer = scalars['integer']!
const ownerReference: Atom = {
  scalar: undefined,
  list: undefined,
  map: {
    ...fieldsAtom({
      apiVersion: text,
      blockOwnerDeletion: scalars['boolean']!,
      controller: scalars['boolean']!,
      kind: text,
      name: text,
      uid: text,
    }).map!,
    atomic: true,
  },
}

/** The type of every object's `metadata`, regardless of a CRD's schema (`apimachinery: pkg/apis/meta/v1: ObjectMeta`). */
const objectMeta: Atom = fieldsAtom({
  annotations: mapOf(text),
  creationTimestamp: untypedScalar,
  deletionGracePeriodSeconds: integer,
  deletionTimestamp: untypedScalar,
  finalizers: listOf(text, true, []),
  generateName: text,
  generation: integer,
  labels: mapOf(text),
  managedFields: listOf(untypedAtomic, false, []),
  name: text,
  namespace: text,
  ownerReferences: listOf(ownerReference, true, ['uid']),
  resourceVersion: text,
  selfLink: text,
  uid: text,
})

function typeMeta(name: string): Atom | undefined {
  return name === 'metadata' ? objectMeta : name === 'apiVersion' || name === 'kind' ? text : undefined
}

/** The atom of a whole object: its schema, with the standard `apiVersion`, `kind` and `metadata` added. */
export function objectAtom(schema: SchemaNode | undefined): Atom {
  return schema === undefined ? deduced : rootOf(schema)
}

const rootOf = onceForEach((schema: SchemaNode): Atom => {
  const own = atomOf(schema).map ?? deducedMap
  return {
    scalar: undefined,
    list: undefined,
    map: { ...own, field: (name) => typeMeta(name) ?? own.field(name), element: own.element, untyped: false },
  }
})
