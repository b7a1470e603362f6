// Shared types and helpers for converting a JSON Schema to a structural schema.
import { deepEqual } from '@freshread/core/apiserver'
import type { JSONSchemaProps } from '../../../types.ts'

/** A node of a JSON Schema, as a library wrote it. */
export type JsonNode = Record<string, unknown>

/** A node of a structural schema. `additionalProperties: false` marks a strict object until `finish` removes it. */
export interface Node extends Omit<JSONSchemaProps, 'items' | 'properties' | 'additionalProperties' | 'allOf'> {
  items?: Node
  properties?: Record<string, Node>
  additionalProperties?: Node | false
  allOf?: Node[]
}

/** The limits on the size of a string, a list or a map. */
export const SIZE_LIMITS: readonly string[] = [
  'minLength',
  'maxLength',
  'minItems',
  'maxItems',
  'minProperties',
  'maxProperties',
]

/** The keywords that restrict a value itself, rather than its fields. */
export const VALUE_CONSTRAINTS: readonly string[] = [
  'enum',
  'format',
  'pattern',
  ...SIZE_LIMITS,
  'minimum',
  'maximum',
  'exclusiveMinimum',
  'exclusiveMaximum',
  'multipleOf',
  'not',
]

/** The keywords that only restrict a value. A structural schema allows no others inside allOf, anyOf, oneOf and not. */
export const CONSTRAINTS: readonly string[] = [...VALUE_CONSTRAINTS, 'required', 'allOf', 'anyOf', 'oneOf']

export const VALIDATIONS = 'x-kubernetes-validations'

/** The keywords that only document a value. */
export const DOCUMENTATION: readonly string[] = ['title', 'description', 'example', 'externalDocs']

export function refuse(path: string, problem: string): never {
  throw new TypeError(`defineResource: ${path}: ${problem}`)
}

export function pick<T extends object>(node: T, keywords: readonly string[]): T {
  return Object.fromEntries(Object.entries(node).filter(([keyword]) => keywords.includes(keyword))) as T
}

export function omit<T extends object>(node: T, keywords: readonly string[]): T {
  return Object.fromEntries(Object.entries(node).filter(([keyword]) => !keywords.includes(keyword))) as T
}

export function isEmpty(node: object): boolean {
  return Object.keys(node).length === 0
}

export function mapValues<T, U>(record: Record<string, T>, map: (value: T, key: string) => U): Record<string, U> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]))
}

/** Returns the schema of an object's field or a map's value, or `{}` if the field is unknown. */
export function schemaOfField({ properties = {}, additionalProperties }: Node, name: string): Node {
  return properties[name] ?? (additionalProperties || {})
}

/** Maps the schemas of a node's fields, items and map values. `step` is the child's path suffix, such as `.name`. */
export function mapChildren(node: Node, map: (child: Node, step: string) => Node): Node {
  const { properties, items, additionalProperties } = node
  return {
    ...node,
    ...(properties && { properties: mapValues(properties, (child, name) => map(child, `.${name}`)) }),
    ...(items && { items: map(items, '[*]') }),
    ...(additionalProperties && { additionalProperties: map(additionalProperties, '.*') }),
  }
}

/** The schemas that {@link mapChildren} visits. */
export function childrenWithSteps(node: Node): [step: string, child: Node][] {
  const children: [string, Node][] = []
  mapChildren(node, (child, step) => {
    children.push([step, child])
    return child
  })
  return children
}

/** Adds constraints under `allOf`, so that they cannot overwrite the node's own keywords. */
export function restrict(node: Node, ...constraints: Node[]): Node {
  return constraints.length > 0 ? { ...node, allOf: [...(node.allOf ?? []), ...constraints] } : node
}

/** Whether two schemas differ at most in their documentation and the order of their fields. */
export function haveSameMeaning(a: Node, b: Node): boolean {
  return deepEqual(meaningOf(a), meaningOf(b))
}

function meaningOf(node: Node): Node {
  return { ...mapChildren(omit(node, DOCUMENTATION), meaningOf), required: node.required?.toSorted() ?? [] }
}

/**
 * Moves a nullable node's `enum` into `allOf`. The server rejects null for any `enum`, even one that lists null, but
 * does not check null against `allOf`.
 */
export function nullSafe(node: Node, isNullable: boolean | undefined): Node {
  return isNullable && node.enum ? restrict(omit(node, ['enum']), { enum: node.enum }) : node
}
