/*
 * Converts a write to the API version that the rules of a webhook or a policy list, which may differ from the request's
 * version (`apiserver: pkg/admission: conversion.go`). Custom resources are converted without pruning. Otherwise,
 * converting to a version that lacks a field and back again would lose that field.
 */
import { StatusError, type KubeObject } from '@freshread/core'
import { goJSON, isStackOverflow, messageOf, newInternalError, untypedJSON } from '@freshread/core/apiserver'
import { isJsonObject } from '../../lib/go/json-object.ts'
import { sortedThroughout } from '../../lib/go/order.ts'
import { decodeMeta } from '../metadata/decode-meta.ts'
import { missingKind } from '../wire/kind-errors.ts'
import { groupVersion } from '../resources/group-version.ts'
import { decodeAs, defaulted } from '../wire/decode-as.ts'
import { DecodeError, interpret, strictDecodingMessage } from '../wire/decode-body.ts'
import type { Resource } from '../resources/resource.ts'
import { addFindings, findingsOf, type RequestScope } from '../request/scope.ts'
import { convertObject } from '../storage/convert-object.ts'
import { nullBytesOf } from '../storage/decode-raw.ts'
import type { Attributes, VersionedWrite } from './attributes.ts'
import { unknownFields } from '../resources/mutated-objects.ts'
import { splitMetadata, withRawFields } from './raw-fields.ts'

/** Thrown when a CRD's conversion webhook fails. */
export class ConversionError extends Error {}

/** Converts a write to the API version of `resource`. Throws a {@link ConversionError} if the conversion webhook fails. */
export async function versioned({ scope, object, current }: Attributes, resource: Resource): Promise<VersionedWrite> {
  const { admission } = scope
  const { group, version, kind } = kindOf(scope, resource)
  const show = async (one: KubeObject): Promise<KubeObject> => {
    if (typeof admission === 'object') return one
    return resource.builtIn ? resource.fromStorage(one) : convertCustom(scope, one, resource)
  }
  // For a custom resource, first convert the stored object to the request's API version, as upstream does. This prunes
  // the fields that the request's version lacks.
  const old = current && (kindOf(scope, resource).builtIn ? current : scope.resource.fromStorage(current))
  return {
    resource,
    kind: { group, version, kind },
    current: old && (await show(old)),
    object: object && withRawFields(await show(object), findingsOf(scope).rawFields),
  }
}

/** Returns a function that converts one write with {@link versioned}, and caches the result for each version. */
export function versionsOf(attributes: Attributes): (resource: Resource) => Promise<VersionedWrite> {
  const known = new Map<Resource, Promise<VersionedWrite>>()
  return (resource) => {
    return known.getOrInsertComputed(resource, () => versioned(attributes, resource))
  }
}

/**
 * Returns the write with its object replaced by a webhook's or a policy's result, and applies defaults. Throws a 500 if
 * the result cannot be decoded as the kind.
 *
 * @param mode `Strict` also rejects unknown fields of a built-in kind
 */
export function withPatched(
  scope: RequestScope,
  write: VersionedWrite,
  value: unknown,
  mode: 'Strict' | 'Ignore',
): VersionedWrite {
  const { admission, host } = scope
  const decoded = typeof admission === 'object' ? admission.decode?.(value, mode) : undefined
  if (decoded !== undefined) return { ...write, patched: decoded, object: decoded }
  const resource = kindOf(scope, write.resource)
  if (resource.builtIn) {
    const { object, strict, error } = decodeAs(resource, value, { mode })
    if (error !== undefined) throw newInternalError(error)
    if (mode === 'Strict' && strict.length > 0) throw newInternalError(strictDecodingMessage(strict))
    const patched = defaulted(resource, object, host.clock)
    const rawFields = nullBytesOf(resource, Object(value) as KubeObject).map((path) => ({
      path,
      raw: null,
      decoded: '',
    }))
    const shown = typeof admission === 'object' ? patched : resource.fromStorage(patched)
    return { ...write, patched, rawFields, object: withRawFields(shown, rawFields) }
  }
  // Upstream does not prune a mutated custom resource. Nulls and unknown fields that a mutation adds therefore reach
  // validation, and increment `metadata.generation`.
  const object = decodeUnstructured(value, write.current === undefined)
  const { metadata, rawFields } = splitMetadata({ ...object.metadata })
  const patched = { ...object, metadata }
  resource.strategy.setDefaults?.(patched)
  return { ...write, patched, rawFields, object: withRawFields(patched, rawFields) }
}

/**
 * Decodes a mutated custom resource. Without a Go type, the decoder requires only `kind`
 * (`apimachinery: serializer/json: Decode`). Throws a 500 if decoding fails.
 */
function decodeUnstructured(value: unknown, isCreate: boolean): KubeObject {
  try {
    if (interpret(value).kind === '') throw missingKind(goJSON(sortedThroughout(value)))
    const object = untypedJSON(value, false) as KubeObject
    // Upstream cannot set a uid in null metadata, so a create fails here. An update with null metadata fails later, for
    // lack of a resourceVersion.
    if (object.metadata === null && isCreate) throw new Error('system metadata was not initialized')
    // Reject metadata that is not an object. Invalid fields inside a metadata object are kept as raw values instead.
    const error = isJsonObject(object.metadata) ? undefined : decodeMeta(object.metadata).error
    if (error !== undefined) throw new DecodeError(error)
    return object
  } catch (error) {
    throw error instanceof StatusError || isStackOverflow(error) ? error : newInternalError(messageOf(error))
  }
}

/**
 * Converts the patched object of `write` back to the storage version, and returns the attributes with that object. Throws
 * a {@link ConversionError} if the conversion webhook fails.
 */
export async function unversioned(attributes: Attributes, write: VersionedWrite | undefined): Promise<Attributes> {
  if (write?.patched === undefined) return attributes
  const { scope } = attributes
  addFindings(scope, { rawFields: write.rawFields })
  if (write.resource === scope.resource) {
    addFindings(scope, {
      addedFields: unknownFields(kindOf(scope, write.resource), write.patched).map(({ path }) => path),
    })
  }
  if (kindOf(scope, write.resource).builtIn) return { ...attributes, object: write.patched }
  return { ...attributes, object: scope.resource.toStorage(await convertCustom(scope, write.patched, scope.resource)) }
}

/**
 * Returns the Resource for the kind of the object being admitted, which is normally `resource` itself. If a subresource
 * has its own kind, such as Scale, returns that kind's Resource, regardless of the parent's API version.
 */
function kindOf({ admission }: RequestScope, resource: Resource): Resource {
  return typeof admission === 'object' ? admission.resource : resource
}

/**
 * Converts a custom resource to the API version of `to`. If the CRD has no conversion webhook, only `apiVersion` changes.
 */
export async function convertCustom({ host }: RequestScope, object: KubeObject, to: Resource): Promise<KubeObject> {
  const apiVersion = groupVersion(to)
  if (object.apiVersion === apiVersion) return object
  if (to.conversion === undefined) return { ...object, apiVersion }
  try {
    return await convertObject(host, to.conversion, object, apiVersion)
  } catch (error) {
    throw new ConversionError(messageOf(error), { cause: error })
  }
}
