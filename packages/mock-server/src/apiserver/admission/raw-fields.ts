/*
 * Preserves invalid values ("raw values") that a mutating webhook or policy puts in a custom resource's metadata.
 *
 * Upstream passes these values on to later webhooks and to storage, although its metadata accessors ignore them. The
 * mock's handlers need typed metadata, so they work on a decoded copy. The raw values are restored when the object is
 * sent to a webhook or stored.
 *
 * The same mechanism preserves a null in a built-in kind's map of bytes, such as a Secret's `data`.
 */
import type { KubeObject, ObjectMeta } from '@freshread/core'
import { deepEqual, invalid, type FieldError } from '@freshread/core/apiserver'
import { sortedThroughout } from '../../lib/go/order.ts'
import { goType } from '../../lib/go/types.ts'
import { OBJECT_META, readableMeta } from '../metadata/decode-meta.ts'
import { groupVersion } from '../resources/group-version.ts'
import { conversionError } from '../patch/from-unstructured.ts'
import { findingsOf, type RawField, type RequestScope } from '../request/scope.ts'
import { decodeRaw, withEntry } from '../storage/decode-raw.ts'

/** Decodes the metadata that a mutation returned. Also lists the fields whose raw value differs from the decoded one. */
export function splitMetadata(raw: Readonly<Record<string, unknown>>): {
  readonly metadata: ObjectMeta
  readonly rawFields: readonly RawField[]
} {
  // Upstream's metadata accessors ignore a list that contains null, so leave such a list out of the decoded form.
  const isIgnored = (value: unknown): boolean => Array.isArray(value) && value.includes(null)
  const metadata = readableMeta(Object.fromEntries(Object.entries(raw).filter(([, value]) => !isIgnored(value))))
  const rawFields = Object.entries(raw)
    .map(([key, value]): RawField => ({ path: ['metadata', key], raw: value, decoded: entryOf(metadata, key) }))
    .filter((field) => !deepEqual(field.raw, field.decoded))
  return { metadata, rawFields }
}

/**
 * Returns the object with the raw values of `fields` restored. Skips any field that the server has changed since the
 * mutation.
 */
export function withRawFields(object: KubeObject, fields: readonly RawField[] = []): KubeObject {
  return fields
    .filter(({ path: [field, key], decoded }) => deepEqual(entryOf(object[field], key), decoded))
    .reduce((result, { path, raw }) => withEntry(result, path, raw), object)
}

/**
 * Restores a custom resource's raw metadata, decodes it as ObjectMeta, and passes the result to `validate`. If a raw
 * value has the wrong type, returns that error instead
 * (`apiextensions-apiserver: pkg/registry/customresource: validator.go: getObjectMeta`).
 */
export function validateDecodedMetadata(
  scope: RequestScope,
  object: KubeObject,
  validate: (metadata: ObjectMeta) => FieldError[],
): FieldError[] {
  const { metadata } = withRawFields(object, findingsOf(scope).rawFields)
  if (metadata === object.metadata) return validate(metadata)
  const error = conversionError(metadata, goType(OBJECT_META)!)
  return error === undefined
    ? validate(readableMeta(metadata))
    : [invalid('metadata', sortedThroughout(metadata), error)]
}

/**
 * Prepares a validated object for storage by restoring its raw values. In two cases, those values are then decoded as if
 * the object had been read from storage:
 * - The write is a dry run.
 * - The object is a custom resource, and the request's API version is not the storage version.
 */
export function storedForm(scope: RequestScope, object: KubeObject, dryRun: boolean): KubeObject {
  const { resource } = scope
  const raw = withRawFields(object, findingsOf(scope).rawFields)
  const isConverted = !resource.builtIn && groupVersion(resource) !== resource.storageApiVersion
  const result = raw !== object && (dryRun || isConverted) ? decodeRaw(resource, raw) : raw
  return resource.pruneForStorage?.(result) ?? result
}

function entryOf(map: unknown, key: string): unknown {
  return Object.hasOwn(Object(map) as object, key) ? (map as Record<string, unknown>)[key] : undefined
}
