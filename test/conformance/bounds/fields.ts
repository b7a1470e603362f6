import components from '../../../packages/mock-server/data/schemas.json' with { type: 'json' }
import resources from '../../../packages/mock-server/data/resources.json' with { type: 'json' }
import { loadScenarios } from '../scenarios.ts'

/** The parts of an OpenAPI schema that are needed to generate field values. */
export interface Schema {
  readonly $ref?: string
  readonly allOf?: readonly Schema[]
  readonly type?: string
  readonly format?: string
  readonly properties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: Schema
  readonly items?: Schema
  readonly required?: readonly string[]
  readonly 'x-kubernetes-group-version-kind'?: readonly { group: string; version: string; kind: string }[]
  readonly 'x-kubernetes-list-map-keys'?: readonly string[]
  readonly 'x-kubernetes-patch-merge-key'?: string
}

export interface JsonObject {
  [key: string]: unknown
}

/** A field of a built-in kind, with a sample object in which to set it. */
export interface Field {
  /** The qualified name, such as `io.k8s.api.core.v1.PodSpec.containers`. */
  readonly name: string
  readonly schema: Schema
  /** The URL path at which objects of this kind are created. */
  readonly collection: string
  /** An object that the real server accepted in a recording, or a minimal object if the kind has no recording. */
  readonly object: JsonObject
  /** The keys that lead from `object` to the field. */
  readonly path: readonly string[]
}

const schemas = components as unknown as Readonly<Record<string, Schema>>

/** Resolves a schema's `$ref`, and returns the referenced schema's name as `component`. */
export function resolve(schema: Schema): Schema & { readonly component?: string } {
  const reference = schema.$ref ?? (schema.allOf?.length === 1 ? schema.allOf[0]!.$ref : undefined)
  if (reference === undefined) return schema
  const component = reference.slice(reference.lastIndexOf('/') + 1)
  return { ...schemas[component], ...schema, component }
}

/** The smallest value of a schema: required fields only. */
export function smallest(given: Schema, depth = 0): unknown {
  const schema = resolve(given)
  if (schema.type === 'array') return []
  if (schema.type === 'integer' || schema.type === 'number') return 1
  if (schema.type === 'boolean') return true
  if (schema.type !== 'object') return 'a'
  const object: JsonObject = {}
  if (depth < 5) {
    for (const name of schema.required ?? []) object[name] = smallest(schema.properties?.[name] ?? {}, depth + 1)
  }
  return object
}

/** Returns the objects that the real server created in the recordings, by collection path, largest first. */
function recordedObjects(): ReadonlyMap<string, readonly JsonObject[]> {
  const found = new Map<string, JsonObject[]>()
  for (const { steps, expect } of loadScenarios()) {
    const created = new Set(expect.filter(({ status }) => status === 201).map(({ id }) => id))
    for (const step of steps) {
      if (!('method' in step) || step.method !== 'POST' || !created.has(step.id)) continue
      if (typeof step.body !== 'object' || step.body === null || JSON.stringify(step.body).includes('${')) continue
      const collection = step.path.split('?')[0]!.replace(/\/namespaces\/[^/]+\//, '/namespaces/default/')
      const list = found.get(collection) ?? []
      found.set(collection, list)
      list.push(step.body as JsonObject)
    }
  }
  for (const list of found.values()) {
    const size = new Map(list.map((object) => [object, JSON.stringify(object).length]))
    list.sort((a, b) => size.get(b)! - size.get(a)!)
  }
  return found
}

/** Yields the collection path and the schema of every kind that supports `create`. */
function* collections(): Generator<{ readonly collection: string; readonly schema: Schema; readonly type: object }> {
  const byKind = new Map<string, Schema>()
  for (const [name, schema] of Object.entries(schemas)) {
    for (const { group, version, kind } of schema['x-kubernetes-group-version-kind'] ?? []) {
      const apiVersion = group === '' ? version : `${group}/${version}`
      const $ref = `#/components/schemas/${name}`
      if (!byKind.has(`${apiVersion} ${kind}`)) byKind.set(`${apiVersion} ${kind}`, { $ref })
    }
  }
  for (const [path, list] of Object.entries(resources.lists)) {
    for (const { name, kind, namespaced, verbs } of list.resources) {
      const schema = byKind.get(`${list.groupVersion} ${kind}`)
      if (schema === undefined || name.includes('/') || !verbs.includes('create')) continue
      const collection = `${path}${namespaced ? '/namespaces/default' : ''}/${name}`
      yield { collection, schema, type: { apiVersion: list.groupVersion, kind } }
    }
  }
}

/**
 * Lists every field of every built-in kind once, under the first kind that has it. The first pass finds the fields
 * whose parent exists in a recorded object. The second pass adds the remaining fields, whose parents must be generated.
 */
export function allFields(): readonly Field[] {
  const fields = new Map<string, Field>()
  const recorded = recordedObjects()
  const kinds = [...collections()]
  for (const synthesize of [false, true]) {
    const seen = new Set<string>()
    for (const { collection, schema, type } of kinds) {
      const name = collection.slice(collection.lastIndexOf('/') + 1)
      const objects = recorded.get(collection) ?? [{ ...type, metadata: { name: 'a' } }]
      for (const object of objects.slice(0, synthesize ? 1 : 20)) {
        const walk = (given: Schema, value: unknown, path: readonly string[], where: string): void => {
          const { component, properties, items, additionalProperties } = resolve(given)
          if (path.length > 14 || (value === undefined && !synthesize)) return
          const item = items ?? additionalProperties
          if (item !== undefined) {
            const [key, inner] = Object.entries(value ?? {})[0] ?? [items ? '0' : 'a', undefined]
            walk(item, inner, [...path, key], `${where}[]`)
          }
          for (const [property, inner] of Object.entries(properties ?? {})) {
            const place = component === undefined ? `${where}.${property}` : `${component}.${property}`
            const at = [...path, property]
            if (!fields.has(place)) fields.set(place, { name: place, schema: inner, collection, object, path: at })
            if (synthesize && seen.has(place)) continue
            seen.add(place)
            walk(inner, (value as JsonObject | undefined)?.[property], at, place)
          }
        }
        walk(schema, object, [], name)
      }
    }
  }
  return [...fields.values()]
}
