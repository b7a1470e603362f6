import types from '../../../data/go-types.json' with { type: 'json' }
import { onceForEach } from '../memoize.ts'
import { builtInSchemas } from '../schema/built-in.ts'
import type { SchemaNode } from '../schema/schema-node.ts'

/** Describes a Go type for JSON decoding: which values the type accepts, which fields it omits, and how errors name it. */
export interface GoType {
  readonly kind:
    | 'struct'
    | 'pointer'
    | 'list'
    | 'map'
    | 'string'
    | 'int'
    | 'float'
    | 'bool'
    | 'bytes'
    | 'any'
    | 'custom'
  /** The qualified name, such as `api.core.v1.Container`, or `''` for an unnamed type. */
  readonly id: string
  /** The name in Go's errors: `v1.ObjectMeta`, `[]v1.Container`, `map[string]string`. */
  readonly name: string
  /** The size of a numeric type in bits. An 8-bit integer is a `uint8`, and all other integers are signed. */
  readonly bits: number
  /** The element type of a pointer, list or map. */
  readonly element: GoType | undefined
  /** A struct's fields, in declaration order. */
  readonly fields: ReadonlyMap<string, GoField>
}

/** One field of a Go struct. */
export interface GoField {
  readonly name: string
  readonly type: GoType
  readonly omitEmpty: boolean
  readonly omitZero: boolean
  /** The field's name in Go's error messages. A field of an embedded struct is prefixed with that struct's name. */
  readonly errorPath: string
}

const cache = new Map<string, GoType>()
const noFields: ReadonlyMap<string, GoField> = new Map()

const PREFIX = 'io.k8s.'
let componentNames: WeakMap<object, string> | undefined

/** Returns the Go type of a built-in schema component (`io.k8s.api.core.v1.Pod`), or `undefined` for a CRD's schema. */
export function goTypeOfSchema(schema: SchemaNode | undefined): GoType | undefined {
  return schema && typeOfComponent(schema)
}

const typeOfComponent = onceForEach((schema: SchemaNode): GoType | undefined => {
  componentNames ??= new WeakMap(Object.entries(builtInSchemas()).map(([name, raw]) => [raw, name]))
  const name = schema.ref ?? componentNames.get(schema.raw)
  return name?.startsWith(PREFIX) ? goType(name.slice(PREFIX.length)) : undefined
})

/** Looks up a Go type by a name such as `apimachinery.pkg.apis.meta.v1.ObjectMeta`. Returns `undefined` if it is unknown. */
export function goType(id: string): GoType | undefined {
  return Object.hasOwn(types, id) ? resolve(id) : undefined
}

/** Shortens `api.core.v1.Pod` to its package and name, `v1.Pod`. */
function displayName(id: string): string {
  return id.split('.').slice(-2).join('.')
}

function resolve(text: string): GoType {
  return cache.getOrInsertComputed(text, () => parse(text))
}

function parse(text: string): GoType {
  if (text.startsWith('*')) return wrap('pointer', text.slice(1), (name) => `*${name}`)
  if (text === '[]uint8') return leaf('bytes', text)
  if (text.startsWith('[]')) return wrap('list', text.slice(2), (name) => `[]${name}`)
  const map = /^map\[([\w.-]+)\](.*)$/.exec(text)
  if (map !== null) return wrap('map', map[2]!, (name) => `map[${displayName(map[1]!)}]${name}`)
  const scalar = scalars[text]
  if (scalar !== undefined) return leaf(scalar[0], text, scalar[1])
  const definition = (types as unknown as Readonly<Record<string, string | readonly string[]>>)[text]
  if (definition === undefined) return leaf('any', 'interface {}')
  const name = displayName(text)
  if (definition === 'custom') return { ...leaf('custom', name), id: text }
  if (typeof definition === 'string') return rename(resolve(definition), name, text)
  return new Struct(text, name, definition)
}

const scalars: Readonly<Record<string, readonly [GoType['kind'], number]>> = {
  string: ['string', 0],
  bool: ['bool', 0],
  int: ['int', 64],
  int32: ['int', 32],
  int64: ['int', 64],
  uint8: ['int', 8],
  float64: ['float', 64],
}

function leaf(kind: GoType['kind'], name: string, bits = 0): GoType {
  return { kind, id: '', name, bits, element: undefined, fields: noFields }
}

function rename(type: GoType, name: string, id: string): GoType {
  const { kind, bits, fields } = type
  return {
    kind,
    id,
    name,
    bits,
    fields,
    get element(): GoType | undefined {
      return type.element
    },
  }
}

function wrap(kind: 'pointer' | 'list' | 'map', of: string, name: (element: string) => string): GoType {
  // Resolve the element type lazily, because types can be recursive.
  let element: GoType | undefined
  let shown: string | undefined
  return {
    kind,
    id: '',
    bits: 0,
    fields: noFields,
    get element(): GoType {
      return (element ??= resolve(of))
    },
    get name(): string {
      return (shown ??= name(resolve(of).name))
    },
  }
}

class Struct implements GoType {
  readonly kind = 'struct'
  readonly bits = 0
  readonly element: undefined
  readonly id: string
  readonly name: string
  readonly #lines: readonly string[]
  #fields: ReadonlyMap<string, GoField> | undefined

  constructor(id: string, name: string, lines: readonly string[]) {
    this.id = id
    this.name = name
    this.#lines = lines
  }

  get fields(): ReadonlyMap<string, GoField> {
    return (this.#fields ??= new Map(
      this.#lines.map((line) => {
        const [name, flags, type, within] = line.split(' ') as [string, string, string, string?]
        const errorPath = within === undefined ? name : `${within}.${name}`
        const field: GoField = {
          name,
          type: resolve(type),
          omitEmpty: flags.includes('o'),
          omitZero: flags.includes('z'),
          errorPath,
        }
        return [name, field]
      }),
    ))
  }
}
