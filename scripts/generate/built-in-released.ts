// Kubernetes removes alpha fields, and changes which fields are required. If the schemas of `builtIn()` followed it, a
// regenerated CRD would prune or reject the fields of stored objects. A new version may therefore only add to them.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Model, UPSTREAM, type Upstream, modelOf } from './built-in-model.ts'
import type { Schema } from './built-in-schemas.ts'
import { ROOT } from '../packaging/workspace.ts'

type Table<T> = Readonly<Record<string, T>>

interface Recorded {
  /** The ID of the Go type. It finds the schema again if Kubernetes adds or removes a namesake. */
  readonly id: string
  readonly schema: Schema
}

/** The schemas of the last release, by name. They include everything that this release kept from the earlier ones. */
export const RELEASED_SCHEMAS: string = join(ROOT, 'test/compatibility/recorded-types.json')

/** Returns upstream's model, whose schemas keep everything that `record` has. */
export function compatibleModel(
  upstream: Upstream = UPSTREAM,
  record: string = readFileSync(RELEASED_SCHEMAS, 'utf8'),
): Model {
  const recorded = JSON.parse(record) as Table<Recorded>
  const released = mapValues(recorded, ({ schema }) => schema)
  const current = modelOf(upstream, new Map(Object.entries(recorded).map(([name, { id }]) => [id, name])), released)
  const schemas = mapValues(current.schemas, (schema, name) => keepProperties(schema, released[name]))
  return { ...current, schemas: withValidListKeys({ ...schemas, ...without(released, schemas) }) }
}

/** Returns the next contents of {@link RELEASED_SCHEMAS}, with one line for each schema. */
export function nextRecord(
  upstream: Upstream = UPSTREAM,
  record: string = readFileSync(RELEASED_SCHEMAS, 'utf8'),
): string {
  const recorded = JSON.parse(record) as Table<Recorded>
  const { structs, schemas } = compatibleModel(upstream, record)
  const lines = Object.entries(schemas).map(([name, schema]) => {
    const { id } = structs[name] ?? recorded[name]!
    return `"${name}":${JSON.stringify({ id, schema })}`
  })
  return `{\n${lines.join(',\n')}\n}\n`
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

function without<T>(table: Table<T>, other: Table<T>): Table<T> {
  return Object.fromEntries(Object.entries(table).filter(([key]) => !Object.hasOwn(other, key)))
}

function mapValues<T, U>(table: Table<T>, map: (value: T, key: string) => U): Table<U> {
  return Object.fromEntries(Object.entries(table).map(([key, value]) => [key, map(value, key)]))
}
