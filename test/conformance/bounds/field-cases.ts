import { allFields, resolve, type Field, type JsonObject, type Schema } from './fields.ts'
import { fillings } from './fill.ts'
import type { Case, SentRequest } from './request.ts'

/** A placeholder that is replaced by the large value after the object has been serialized. */
const MARK = '\u0001'

/** Serializes `object`, with the raw JSON `text` as the value at `path`. */
function withText(object: JsonObject, path: readonly string[], text: string): string {
  const copy = structuredClone(object)
  let at = copy
  for (const [i, key] of path.slice(0, -1).entries()) {
    if (typeof at[key] !== 'object' || at[key] === null) at[key] = /^\d+$/.test(path[i + 1]!) ? [] : {}
    at = at[key] as JsonObject
  }
  at[path.at(-1)!] = MARK
  return JSON.stringify(copy).replace(JSON.stringify(MARK), () => text)
}

function valueAt(object: JsonObject, path: readonly string[]): unknown {
  let value: unknown = object
  for (const key of path) value = (value as JsonObject | null | undefined)?.[key]
  return value
}

/**
 * Selects the requests that a case sends: a dry run (`tried`), real writes (`changed`), or real writes followed by
 * patches and reads in other formats (`whole life`).
 */
type Extent = 'tried' | 'changed' | 'whole life'

function requestsOf({ collection, object, path }: Field, text: string, other: string, extent: Extent): SentRequest[] {
  const metadata = object['metadata'] as JsonObject | undefined
  const named = { ...object, metadata: { namespace: undefined, ...metadata } }
  const name = typeof metadata?.['name'] === 'string' ? metadata['name'] : 'a'
  const place = `${collection}/${name}`
  const body = withText(named, path, text)
  const json = { 'content-type': 'application/json' }
  const removed = { method: 'DELETE', path: `${place}?gracePeriodSeconds=0`, headers: json }
  if (path[0] === 'status') {
    const created = { method: 'POST', path: collection, headers: json, body: JSON.stringify(named) }
    const dryRun = extent === 'tried' ? '?dryRun=All' : ''
    const first = [created, { method: 'PUT', path: `${place}/status${dryRun}`, headers: json, body }]
    return [...first, ...(extent === 'whole life' ? readsAndPatches(place, object, name, path, text) : []), removed]
  }
  if (extent === 'tried') return [{ method: 'POST', path: `${collection}?dryRun=All`, headers: json, body }]
  return [
    { method: 'POST', path: collection, headers: json, body },
    { method: 'GET', path: place, headers: { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' } },
    { method: 'PUT', path: place, headers: json, body: withText(named, path, other) },
    ...(extent === 'whole life' ? readsAndPatches(place, object, name, path, text) : []),
    removed,
  ]
}

/** Returns requests that read the object as YAML and protobuf, and then patch and apply the large field. */
function readsAndPatches(
  place: string,
  object: JsonObject,
  name: string,
  path: readonly string[],
  text: string,
): SentRequest[] {
  const { apiVersion, kind } = object
  const body = withText({ apiVersion, kind, metadata: { name } }, path, text)
  const patch = (type: string, query = ''): SentRequest => ({
    method: 'PATCH',
    path: `${place}${query}`,
    headers: { 'content-type': type },
    body,
  })
  return [
    ...['application/yaml', 'application/vnd.kubernetes.protobuf'].map((accept) => ({
      method: 'GET',
      path: place,
      headers: { accept },
    })),
    patch('application/strategic-merge-patch+json'),
    patch('application/merge-patch+json'),
    ...['a', 'b'].map((manager) => patch('application/apply-patch+yaml', `?fieldManager=${manager}`)),
  ]
}

/** Returns a key that is equal for fields that the server decodes, merges, tracks and encodes in the same way. */
function typeOf(given: Schema): string {
  const schema = resolve(given)
  const { type = 'any', format = '', items, additionalProperties, properties } = schema
  const item = items ?? additionalProperties
  const keys = schema['x-kubernetes-list-map-keys']?.length ?? 0
  const merged = schema['x-kubernetes-patch-merge-key'] === undefined ? '' : 'merged'
  const inner = item === undefined ? '' : ` of ${resolve(item).type ?? 'any'}`
  return `${type} ${format}${inner}${properties === undefined ? '' : ' with fields'} ${keys} ${merged}`
}

/**
 * Returns a case for every field of every kind, and for every way to make that field large. All cases run validation.
 * The first case of each field also stores, reads and updates the object. The first few fields of each type are also
 * patched, and read in all formats.
 */
export function fieldCases(): readonly Case[] {
  const seen = new Map<string, number>()
  return allFields().flatMap((field) => {
    const type = typeOf(field.schema)
    const known = seen.get(type) ?? 0
    seen.set(type, known + 1)
    return fillings(field.schema, valueAt(field.object, field.path)).map(({ name, text, isAlike }, i) => {
      const isWhole = known < FULLY_TESTED_FIELDS && isAlike !== true
      const extent = isWhole ? 'whole life' : i === 0 ? 'changed' : 'tried'
      return {
        name: `${field.name}: ${name}`,
        make: (bytes) => requestsOf(field, text(bytes), text((bytes * 7) / 8), extent),
      }
    })
  })
}

/**
 * How many fields of each type get the full set of requests. One is too few, because the server rejects some values.
 */
const FULLY_TESTED_FIELDS = 3
