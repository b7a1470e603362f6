// Kubernetes removes alpha fields, and changes which fields are required. If the generated types followed it, released
// programs would stop compiling, and `builtIn()` would change their CRDs. A new version may therefore only add to them.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  type Documented,
  type Field,
  type Model,
  type Struct,
  UPSTREAM,
  type Upstream,
  modelOf,
} from './built-in-model.ts'
import type { Schema } from './built-in-schemas.ts'
import { ROOT } from './packaging/workspace.ts'

type Table<T> = Readonly<Record<string, T>>

/** The model of the last release. It includes everything that this release kept from the earlier ones. */
export const RELEASED_MODEL: string = join(ROOT, 'test/compatibility/recorded-types.json')

/** Returns the released model, with upstream's additions and descriptions. */
export function compatibleModel(
  upstream: Upstream = UPSTREAM,
  record: string = readFileSync(RELEASED_MODEL, 'utf8'),
): Model {
  const released = JSON.parse(record) as Model
  const current = modelOf(upstream, new Map(Object.entries(released.structs).map(([name, { id }]) => [id, name])))
  const structs = mapValues(current.structs, (struct, name) => keepFields(struct, released.structs[name]))
  const schemas = mapValues(current.schemas, (schema, name) => keepProperties(schema, released.schemas[name]))
  return {
    resources: withRemoved(current.resources, released.resources),
    structs: withRemoved(structs, released.structs),
    schemas: withValidListKeys({ ...schemas, ...without(released.schemas, schemas) }),
  }
}

/** Returns the contents of {@link RELEASED_MODEL}, with one line for each entry. */
export function printModel({ resources, structs, schemas }: Model): string {
  const bare = mapValues(structs, ({ id, fields }) => ({
    id,
    fields: mapValues(fields, ({ type, presence }) => ({ type, presence })),
  }))
  const tables = Object.entries({ resources, structs: bare, schemas }).map(([name, table]) => {
    const lines = Object.entries(table).map(([key, value]) => `"${key}":${JSON.stringify(value)}`)
    return `"${name}":{\n${lines.join(',\n')}\n}`
  })
  return `{${tables.join(',')}}\n`
}

function keepFields(struct: Struct, released: Struct | undefined): Struct {
  if (!released) return struct
  const fields = mapValues(struct.fields, (field, key): Field => {
    const old = released.fields[key]
    // Released programs do not set a new field.
    if (!old) return field.presence === 'required' ? { ...field, presence: 'optional' } : field
    if (field.type === old.type) return { ...field, presence: old.presence }
    const note = `Newer clusters use the type \`${field.type}\` here. Cast the value to use that type.`
    return { ...old, description: `${field.description ?? ''}\n\n${note}` }
  })
  return { ...struct, fields: withRemoved(fields, released.fields) }
}

/** Keeps each released property whole, because the default of a list key decides whether the key may be optional. */
function keepProperties(schema: Schema, released: Schema | undefined): Schema {
  if (!released) return schema
  return { ...released, properties: { ...released.properties, ...without(schema.properties!, released.properties!) } }
}

/** Makes a new list atomic if its key was released as optional without a default, or the server would reject the CRD. */
function withValidListKeys(schemas: Table<Schema>): Table<Schema> {
  const repair = (property: Schema): Schema => {
    const { 'x-kubernetes-list-map-keys': keys, ...list } = property
    if (!keys) return property
    const { required, properties } = schemas[(list['items'] as { $ref: string }).$ref]!
    const isValid = (keys as string[]).every(
      (key) => required?.includes(key) || properties![key]!['default'] !== undefined,
    )
    return isValid ? property : { ...list, 'x-kubernetes-list-type': 'atomic' }
  }
  return mapValues(schemas, (schema) => ({ ...schema, properties: mapValues(schema.properties!, repair) }))
}

function withRemoved<T extends Documented>(current: Table<T>, released: Table<T>): Table<T> {
  return { ...current, ...mapValues(without(released, current), (entry) => ({ ...entry, removed: true })) }
}

function without<T>(table: Table<T>, other: Table<T>): Table<T> {
  return Object.fromEntries(Object.entries(table).filter(([key]) => !Object.hasOwn(other, key)))
}

function mapValues<T, U>(table: Table<T>, map: (value: T, key: string) => U): Table<U> {
  return Object.fromEntries(Object.entries(table).map(([key, value]) => [key, map(value, key)]))
}
