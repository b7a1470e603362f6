import { deepEqual } from '@freshread/core/apiserver'
import { sortedByKey, sortedThroughout } from '../../../lib/go/order.ts'
import type { Resource } from '../../resources/resource.ts'
import type { RawSchema } from '../../../lib/schema/schema-node.ts'
import type { Json } from './json.ts'
import type { Published } from '../../../lib/schema/published.ts'

/** The paths and schemas that custom resources add to an OpenAPI document. */
export interface CustomParts {
  readonly paths: Readonly<Record<string, Json>>
  readonly schemas: Readonly<Record<string, Json>>
}

const capital = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1)

/** Returns a schema name such as `com.example.stable.v1.CronTab`, which starts with the reversed group. */
const definitionName = ({ group, version }: Pick<Resource, 'group' | 'version'>, kind: string): string =>
  [...group.split('.').toReversed(), version, kind].join('.')

/** Converts a group name to the form used in OpenAPI tags and operation IDs, such as `StableExampleCom`. */
const groupWords = (group: string): string => group.split(/[.-]/).map(capital).join('')

/**
 * The group and version of two template CRDs, one namespaced and one cluster-scoped.
 * `test/conformance/oracle/generators/openapi.ts` recorded their OpenAPI from a real server. The OpenAPI of every
 * custom resource is built from that recording, by replacing the names.
 */
const template = { group: 'openapi.freshread', version: 'v9alpha9' }

const templateKind = ({ namespaced }: Resource): string => (namespaced ? 'NamespacedTemplate' : 'ClusterTemplate')
const templatePlural = (resource: Resource): string => `${templateKind(resource).toLowerCase()}s`

/** Replaces the template's names in recorded OpenAPI with the names of `resource`. */
function renamed(parts: Json, resource: Resource): Json {
  const { group, version, kind, listKind, resource: plural } = resource
  const own = templateKind(resource)
  const words = groupWords(group)
  const names: readonly (readonly [string, string])[] = [
    [definitionName(template, `${own}List`), definitionName(resource, listKind)],
    [definitionName(template, own), definitionName(resource, kind)],
    [`${own}List`, listKind],
    [own, kind],
    [templatePlural(resource), plural],
    [template.group, group],
    [groupWords(template.group), words],
    [
      groupWords(template.group).replace(/^./, (first) => first.toLowerCase()),
      words.replace(/^./, (first) => first.toLowerCase()),
    ],
    [template.version, version],
    [capital(template.version), capital(version)],
  ]
  const text = names.reduce((all, [from, to]) => all.replaceAll(from, to), JSON.stringify(parts))
  return JSON.parse(text) as Json
}

/** Returns the template's OpenAPI paths, renamed for `resource`. Subresources that `resource` lacks are omitted. */
function pathsOf(all: Json, resource: Resource): Record<string, Json> {
  const plural = templatePlural(resource)
  const paths = Object.entries(all).filter(([path]) => {
    const [, subresource] = /\/\{name\}\/(\w+)$/.exec(path) ?? []
    return path.includes(`/${plural}`) && (subresource === undefined || resource.subresources.has(subresource))
  })
  return renamed(Object.fromEntries(paths), resource) as Record<string, Json>
}

/** Returns the properties of the template's object schema. */
function fieldsOf(all: Json, resource: Resource): Readonly<Record<string, Json>> {
  const object = all[definitionName(template, templateKind(resource))] as { readonly properties: Record<string, Json> }
  return object.properties
}

/** Returns the template's list schema, and the schemas of `apiVersion`, `kind` and `metadata`. */
function schemasOf(all: Json, resource: Resource): { readonly list: Json; readonly fields: Json } {
  const list = all[definitionName(template, `${templateKind(resource)}List`)] as Json
  const { apiVersion, kind, metadata } = fieldsOf(all, resource)
  return { list: renamed(list, resource), fields: { apiVersion, kind, metadata } }
}

/** Returns the v3 schemas of the fields that every embedded resource has. */
function embeddedIn({ customV3: document }: Published, resource: Resource): Json {
  const { schemas } = document['components'] as { readonly schemas: Json }
  return fieldsOf(schemas, resource)['embedded']!['properties'] as Json
}

/**
 * Returns the v3 paths and schemas of one group version's custom resources
 * (`apiextensions: pkg/controller/openapi/builder`).
 */
export function customV3(published: Published, resources: readonly Resource[]): CustomParts {
  const { paths, components } = published.customV3 as { paths: Json; components: { schemas: Json } }
  return join(resources, (resource) => {
    const { list, fields } = schemasOf(components.schemas, resource)
    const schema = publishedV3(resource.schema?.raw ?? { type: 'object' }, embeddedIn(published, resource))
    return { paths: pathsOf(paths, resource), list, schema: withFields(schema, fields) }
  })
}

/** Returns the v2 paths and schemas of custom resources. */
export function customV2(published: Published, resources: readonly Resource[]): CustomParts {
  const { paths, definitions } = published.customV2 as { paths: Json; definitions: Json }
  return join(resources, (resource) => {
    const { list, fields } = schemasOf(definitions, resource)
    const raw = resource.schema?.raw
    // If a schema allows unknown fields, publish it without properties. Otherwise kubectl would reject any field that is
    // not listed.
    const open = raw === undefined || raw['x-kubernetes-preserve-unknown-fields'] === true
    const schema = open
      ? { type: 'object' }
      : withFields(publishedV2(raw, toV2References(embeddedIn(published, resource))), fields)
    return { paths: pathsOf(paths, resource), list, schema }
  })
}

function join(
  resources: readonly Resource[],
  partsOf: (resource: Resource) => { readonly paths: Record<string, Json>; readonly list: Json; readonly schema: Json },
): CustomParts {
  const paths: Record<string, Json> = {}
  const schemas: Record<string, Json> = {}
  for (const resource of resources) {
    const { group, version, kind, listKind } = resource
    const { paths: own, list, schema } = partsOf(resource)
    Object.assign(paths, own)
    const fieldPaths = Object.keys(resource.strategy.fieldLabels ?? {}).map((fieldPath) => ({ fieldPath }))
    const selectable = fieldPaths.length > 0 && { 'x-kubernetes-selectable-fields': fieldPaths }
    schemas[definitionName(resource, kind)] = inOrder({
      ...schema,
      ...selectable,
      'x-kubernetes-group-version-kind': [{ group, kind, version }],
    })
    schemas[definitionName(resource, listKind)] = { ...list, ...selectable }
  }
  return { paths, schemas }
}

const withFields = (schema: Json, fields: Json): Json => ({
  ...schema,
  type: 'object',
  properties: sortedByKey({ ...(schema['properties'] as Json | undefined), ...fields }),
})

/** Returns a copy of a schema with `change` applied to each property, `items` and `additionalProperties`. */
function mapInner(schema: RawSchema, change: (inner: RawSchema) => Json): Record<string, unknown> {
  const out: Record<string, unknown> = { ...schema }
  // Sort the object keys inside `default`, `enum` and `example`. Go holds these values in maps, which it serializes in
  // key order.
  for (const keyword of ['default', 'enum', 'example'])
    if (keyword in out) out[keyword] = sortedThroughout(out[keyword])
  const { properties, items, additionalProperties } = schema
  if (properties !== undefined) {
    out['properties'] = sortedByKey(
      Object.fromEntries(Object.entries(properties).map(([name, inner]) => [name, change(inner)])),
    )
  }
  if (items !== undefined) out['items'] = change(items)
  if (typeof additionalProperties === 'object') out['additionalProperties'] = change(additionalProperties)
  return out
}

function embeddedFields(out: Record<string, unknown>, embedded: Json): void {
  if (out['x-kubernetes-embedded-resource'] !== true) return
  out['properties'] = sortedByKey({ ...(out['properties'] as Json | undefined), ...embedded })
  out['required'] = [...new Set([...((out['required'] as string[] | undefined) ?? []), 'kind', 'apiVersion'])]
}

/**
 * Adds `anyOf: [integer, string]` to an int-or-string schema, unless the schema already has that `anyOf`
 * (`apiextensions: pkg/apiserver/schema/unfold.go`).
 */
function unfoldIntOrString(out: Record<string, unknown>): void {
  const anyOf = [{ type: 'integer' }, { type: 'string' }]
  const allOf = (out['allOf'] ?? []) as readonly Json[]
  if ([out, allOf[0]].some((schema) => deepEqual(schema?.['anyOf'], anyOf))) return
  if (out['anyOf'] === undefined) out['anyOf'] = anyOf
  else out['allOf'] = [{ anyOf }, ...allOf]
}

function publishedV3(schema: RawSchema, embedded: Json): Json {
  const out = mapInner(schema, (inner) => publishedV3(inner, embedded))
  if (schema['x-kubernetes-int-or-string'] === true) unfoldIntOrString(out)
  embeddedFields(out, embedded)
  return inOrder(out)
}

/**
 * Converts a schema to v2, omitting features that v2 or kubectl does not support
 * (`apiextensions: pkg/controller/openapi/v2/conversion.go`).
 */
function publishedV2(schema: RawSchema, embedded: Json): Json {
  const out = mapInner(schema, (inner) => publishedV2(inner, embedded))
  for (const keyword of ['allOf', 'anyOf', 'oneOf', 'not', 'default', 'nullable']) delete out[keyword]
  const open = schema['x-kubernetes-preserve-unknown-fields'] === true
  if (schema.nullable === true) delete out['type']
  if (schema.nullable === true || open) {
    delete out['items']
    delete out['properties']
  }
  if (out['type'] === 'array' && out['items'] === undefined) delete out['type']
  if (open && out['type'] === 'object') delete out['type']
  const { additionalProperties, properties = {}, required } = schema
  if (typeof additionalProperties === 'object' && additionalProperties.nullable === true) delete out['required']
  else if (required !== undefined) {
    const kept =
      out['properties'] === undefined ? required : required.filter((name) => properties[name]?.nullable !== true)
    if (kept.length > 0) out['required'] = kept
    else delete out['required']
  }
  if (!open) embeddedFields(out, embedded)
  // Sort the keys inside `x-` extension values. For v2, Go holds these values in maps, which it serializes in key
  // order. For v3 it uses structs, so `publishedV3` does not sort them.
  for (const [keyword, value] of Object.entries(out))
    if (keyword.startsWith('x-')) out[keyword] = sortedThroughout(value)
  return inOrder(out)
}

/** Converts each field's v3 reference, `allOf: [{ $ref }]`, to a plain v2 `$ref` that points into `#/definitions`. */
function toV2References(fields: Json): Json {
  return Object.fromEntries(
    Object.entries(fields as Record<string, Json>).map(([name, { allOf, ...rest }]) => {
      const [reference] = (allOf as readonly { readonly $ref: string }[] | undefined) ?? []
      if (reference === undefined) return [name, rest]
      return [name, { ...rest, $ref: reference.$ref.replace('#/components/schemas/', '#/definitions/') }]
    }),
  )
}

/**
 * The order in which schema keywords are serialized, which is the field order of Go's struct
 * (`kube-openapi: pkg/validation/spec/schema.go: SchemaProps`).
 */
const KEYWORDS = `
  description type nullable format title default maximum exclusiveMaximum minimum exclusiveMinimum
  maxLength minLength pattern maxItems minItems uniqueItems multipleOf enum maxProperties
  minProperties required items allOf oneOf anyOf not properties additionalProperties externalDocs
  example
`
  .trim()
  .split(/\s+/)

function inOrder(schema: Json): Json {
  const rank = (keyword: string): number => {
    const index = KEYWORDS.indexOf(keyword)
    return index < 0 ? KEYWORDS.length : index
  }
  const entries = Object.entries(schema).filter(([, value]) => value !== undefined)
  return Object.fromEntries(entries.sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1)))
}
