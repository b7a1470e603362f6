import { copyMap, JSONNumber, setOwn } from '@freshread/core/apiserver'
import { onceForEach } from '../../memoize.ts'
import type { JsonObject } from '../json-object.ts'
import { sortedByKey } from '../order.ts'
import { goType, type GoType } from '../types.ts'
import { customDecoder, decodeUntyped } from './custom-types.ts'
import { Fatal, Progress, type Decode } from './progress.ts'
import { needsNoDecoding, plainKind, scalarDecoder } from './scalars.ts'
import { structDecoder } from './struct.ts'

/** Returns the decoder for a Go type. Each decoder is built on first use and then cached. */
export const decoderOf: (type: GoType) => Decode = onceForEach((type) => {
  switch (type.kind) {
    case 'struct':
      return structDecoder(type, decoderOf)
    case 'pointer':
      return pointerDecoder(type)
    case 'list':
      return listDecoder(type)
    case 'map':
      return mapDecoder(type)
    case 'custom':
      return customDecoder(type.name, decodeSchema)
    case 'any':
      return decodeUntyped
    default:
      return scalarDecoder(type)
  }
})

function pointerDecoder({ element }: GoType): Decode {
  const decode = decoderOf(element!)
  return (value, at, known) => (value === null || value === undefined ? null : decode(value, at, known))
}

function listDecoder({ name, element }: GoType): Decode {
  const decode = decoderOf(element!)
  const plain = plainKind(element!)
  return (value, at, known) => {
    if (value === null) return null
    if (!Array.isArray(value)) {
      at.noteMismatch(value, name)
      return null
    }
    if (value.length === 0) at.noteEmpty()
    const before = known as readonly unknown[] | null | undefined
    const out: unknown[] = [...(value as unknown[])]
    for (let i = 0; i < out.length; i++) {
      if (needsNoDecoding(out[i], plain)) continue
      at.enter(i)
      out[i] = decode(out[i], at, before?.[i])
      at.leave()
    }
    return out
  }
}

function mapDecoder({ name, element }: GoType): Decode {
  const decode = decoderOf(element!)
  const plain = plainKind(element!)
  return (value, at) => {
    if (value === null) return null
    if (typeof value !== 'object' || Array.isArray(value) || value instanceof JSONNumber) {
      at.noteMismatch(value, name)
      return null
    }
    const out = copyMap(value as JsonObject)
    let isEmpty = true
    for (const key in out) {
      isEmpty = false
      const member = out[key]
      if (needsNoDecoding(member, plain)) continue
      at.enter(key)
      const decoded = decode(member, at)
      at.leave()
      if (decoded !== member) setOwn(out, key, decoded)
    }
    if (!isEmpty) return sortedByKey(out)
    at.noteEmpty()
    return null
  }
}

/**
 * Decodes a JSON schema inside a union type such as `JSONSchemaPropsOrArray`. Unknown fields in that schema must not be
 * reported, so this uses a separate, non-strict {@link Progress}.
 */
function decodeSchema(value: unknown, at: Progress): unknown {
  if (value === null) return null
  const progress = new Progress(false)
  const schema = decoderOf(goType('apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps')!)(
    value,
    progress,
  )
  if (progress.error !== undefined) throw new Fatal(progress.error)
  if (progress.empty.length > 0) at.noteEmpty()
  return schema
}
