import type { KubeObject, ObjectDecoder } from '@freshread/core'
import { interpret, kindWithDefaults, type BodyKind } from '../wire/decode-body.ts'
import { groupVersion } from '../resources/group-version.ts'
import { decodeProtobuf, isProtobuf } from '../wire/protobuf/envelope.ts'
import { parseGoJson } from '../../lib/go/json.ts'
import { schemaOfKind } from '../../lib/schema/built-in.ts'
import type { MutableRegistry } from '../resources/mutable-registry.ts'
import type { Resource } from '../resources/resource.ts'
import { decodeRaw } from './decode-raw.ts'
import { crdFromV1beta1 } from './crd-v1beta1.ts'
import { decodeAs, defaulted } from '../wire/decode-as.ts'
import { notRegistered, unknownConversion } from '../wire/kind-errors.ts'

const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

/**
 * Returns a decoder for stored values, which this server or a real kube-apiserver on the same etcd may have written.
 * The decoder accepts JSON and, for built-in kinds, protobuf, in any served version
 * (`apimachinery: serializer/versioning`). If a value cannot be decoded, it throws with upstream's error message.
 */
export function storedObjectDecoder(resource: Resource, registry: MutableRegistry): ObjectDecoder {
  if (!resource.builtIn) {
    return (value) => {
      const object = value.raw === undefined ? value.object : (parseGoJson(decoder.decode(value.raw)) as KubeObject)
      return decodeRaw(resource, withMetadata(object))
    }
  }
  const { storageKey, storageApiVersion, kind } = resource
  return (value) => {
    const { raw } = value
    if (raw === undefined) {
      const stored = decodeRaw(resource, withMetadata(value.object))
      return resource.strategy.withGatedDefaults?.(stored) ?? stored
    }
    const read = currentVersion(
      isProtobuf(raw) ? decodeProtobuf(raw, { apiVersion: storageApiVersion, kind }) : parse(raw),
    )
    const gvk = kindWithDefaults(interpret(read), { ...versionOf(storageApiVersion), kind })
    const versioned = registry.findKind(gvk.group, gvk.version, gvk.kind)
    if (versioned?.storageKey !== storageKey) throw otherKind(gvk, resource)
    const { object, error } = decodeAs(versioned, read, { mode: 'Ignore' })
    if (error !== undefined) throw new TypeError(error)
    return defaulted(versioned, object, undefined)
  }
}

/** Converters for versions that are still stored but no longer served. */
const OLD_VERSIONS: Readonly<Record<string, (object: Readonly<Record<string, unknown>>) => unknown>> = {
  'apiextensions.k8s.io/v1beta1 CustomResourceDefinition': crdFromV1beta1,
}

function currentVersion(value: unknown): unknown {
  const { apiVersion, kind } = Object(value) as { readonly apiVersion?: unknown; readonly kind?: unknown }
  const known = `${String(apiVersion)} ${String(kind)}`
  return Object.hasOwn(OLD_VERSIONS, known) ? OLD_VERSIONS[known]!(value as Record<string, unknown>) : value
}

function parse(raw: Uint8Array): unknown {
  // Go decodes empty input as an empty object.
  if (raw.length === 0) return {}
  try {
    return parseGoJson(decoder.decode(raw))
  } catch (error) {
    throw new SyntaxError(`couldn't get version/kind; json parse error: ${(error as Error).message}`, { cause: error })
  }
}

function versionOf(apiVersion: string): { readonly group: string; readonly version: string } {
  const slash = apiVersion.indexOf('/')
  return { group: apiVersion.slice(0, Math.max(0, slash)), version: apiVersion.slice(slash + 1) }
}

function otherKind(gvk: BodyKind, resource: Resource): Error {
  const isKnown = schemaOfKind(gvk.group, gvk.version, gvk.kind) !== undefined
  return isKnown ? unknownConversion(gvk, resource) : notRegistered(gvk.kind, groupVersion(gvk))
}

function withMetadata(object: KubeObject): KubeObject {
  if (typeof object?.metadata !== 'object' || object.metadata === null) throw new TypeError('no metadata')
  return object
}
