import { setOwn } from '@freshread/core/apiserver'
import types from '../../../data/internal-types.json' with { type: 'json' }
import { onceForEach } from '../memoize.ts'
import { sortedByKey } from './order.ts'

/**
 * Converts a value to the JSON of kube-apiserver's internal (unversioned) Go type, which some error messages print. In
 * that JSON, most fields have their Go names, and zero values are included.
 *
 * @param type the name of the internal type, such as `core.PodTemplateSpec` or `*rbac.Subject`
 */
export function internalValue(type: string, value: unknown): unknown {
  if (type.startsWith('*')) return value == null ? null : internalValue(type.slice(1), value)
  if (type === '[]uint8') return value ?? null
  if (type.startsWith('[]'))
    return Array.isArray(value) ? value.map((item) => internalValue(type.slice(2), item)) : null
  if (type.startsWith('map[')) return mapValue(type, value)
  const definition = (types as unknown as Readonly<Record<string, string | readonly string[]>>)[type]
  if (Array.isArray(definition)) return structValue(definition as readonly string[], value)
  if (definition === 'custom') return value ?? customZero(type)
  if (typeof definition === 'string') return internalValue(definition, value)
  return value ?? scalarZero(type)
}

function mapValue(type: string, value: unknown): unknown {
  if (value == null) return null
  const element = type.slice(type.indexOf(']') + 1)
  const sorted = sortedByKey(value as Record<string, unknown>)
  const out: Record<string, unknown> = {}
  for (const key in sorted) setOwn(out, key, internalValue(element, sorted[key]))
  return out
}

function structValue(fields: readonly string[], value: unknown): unknown {
  const given = byLowerName(value)
  const metadata = byLowerName(given.get('metadata'))
  const out: Record<string, unknown> = {}
  for (const { name, source, type, isOfMetadata, flags } of readFields(fields)) {
    const found = (isOfMetadata ? metadata : given).get(source)
    if (flags.includes('o') && (found === undefined || found === null)) continue
    if (flags.includes('z') && found === null) continue
    setOwn(out, name, internalValue(type, found))
  }
  return out
}

interface InternalField {
  readonly name: string
  /** The field's JSON name in the versioned type, in lower case. */
  readonly source: string
  readonly type: string
  readonly isOfMetadata: boolean
  readonly flags: string
}

const readFields = onceForEach((fields: readonly string[]): readonly InternalField[] =>
  fields.map((line) => {
    const [name, flags, type, within] = line.split(' ') as [string, string, string, string | undefined]
    return { name, source: (RENAMED[name] ?? name).toLowerCase(), type, isOfMetadata: within === 'ObjectMeta', flags }
  }),
)

/** Maps a field's internal Go name to its JSON name, if the two differ by more than letter case. */
const RENAMED: Readonly<Record<string, string>> = {
  DeprecatedServiceAccount: 'serviceAccount',
  CephMonitors: 'monitors',
  RBDImage: 'image',
  RBDPool: 'pool',
  RadosUser: 'user',
  EndpointsName: 'endpoints',
  DataDiskURI: 'diskURI',
  DiscoveryCHAPAuth: 'chapAuthDiscovery',
  SessionCHAPAuth: 'chapAuthSession',
}

function byLowerName(value: unknown): ReadonlyMap<string, unknown> {
  if (typeof value !== 'object' || value === null) return new Map()
  return new Map(Object.entries(value).map(([name, item]) => [name.toLowerCase(), item]))
}

function customZero(type: string): unknown {
  if (type === 'resource.Quantity') return '0'
  return type === 'intstr.IntOrString' ? 0 : null
}

function scalarZero(type: string): unknown {
  if (type === 'string') return ''
  if (type === 'bool') return false
  return /^(u?int|float)/.test(type) ? 0 : null
}
