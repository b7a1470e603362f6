import type { KubeObject } from '../../index.ts'
import { abortable } from '../../lib/deadline.ts'
import { messageOf } from '../../lib/platform.ts'
import { describeSecret, isRecord } from '../../lib/validate.ts'
import type { WarningSession } from '../../lib/warnings.ts'
import { type ReviewContext, reviewHandler } from './review.ts'
import type { Webhook } from './webhook.ts'

/** The annotations that hold a version's saved fields start with the version's name, followed by this string. */
export const SAVED_FIELDS = '.conversion.freshread.dev/'
/** The annotation prefix for `kept` values. */
export const KEPT_VALUES = 'kept.conversion.freshread.dev/'
/** The annotation into which the other conversion annotations are compressed if they are too large. */
export const PACKED = 'packed.conversion.freshread.dev/annotations'

/**
 * Returns the whole object in another version, and leaves its argument unchanged. `onError` reports a problem that does not
 * fail the conversion.
 */
export type Convert = (
  object: KubeObject,
  toApiVersion: string,
  onError: (error: Error) => void,
  session?: WarningSession,
) => Promise<KubeObject>

/** A defined resource's conversion webhook, with the members that its admission webhooks call in process. */
export interface ResourceConversion extends Webhook {
  readonly convert: Convert
  /** Like `convert`, but also restores saved values of the wrong type. Use the result only for validation. */
  readonly convertAsWritten: Convert
  /** Returns a copy of an object with the defaults of its version. */
  readonly withDefaults: (object: KubeObject) => KubeObject
}

interface ConversionOptions {
  /** The CRD's name. */
  readonly crd: string
  readonly convert: Convert
}

interface ConversionRequest {
  readonly uid: string
  readonly desiredAPIVersion: string
  /** Go encodes an empty list as null. */
  readonly objects: readonly KubeObject[] | null
}

export function conversionWebhook({ crd, convert }: ConversionOptions): Webhook {
  const convertOne = async (
    object: KubeObject,
    toApiVersion: string,
    { signal, onError, session }: ReviewContext,
  ): Promise<object> => {
    if (object.apiVersion === toApiVersion) return object
    try {
      const converted = await abortable(convert(object, toApiVersion, onError, session), signal)
      // The API server rejects a changed kind, name, namespace or UID, and discards other changes to the metadata.
      const { labels, annotations } = converted.metadata ?? {}
      return { ...converted, kind: object.kind, metadata: { ...object.metadata, labels, annotations } }
    } catch (cause) {
      const name = [object.metadata?.namespace, object.metadata?.name].filter(Boolean).join('/')
      const subject = `${object.kind} ${name} from ${object.apiVersion} to ${toApiVersion}`
      throw new Error(`Cannot convert ${subject}: ${messageOf(cause).split(/\n\s+at /, 1)[0]}`, { cause })
    }
  }

  return {
    path: `/convert/${crd}`,
    registration: { type: 'conversion', crd },
    fetch: reviewHandler<ConversionRequest>({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'ConversionReview',
      // One review can hold every object of a list.
      maxMebibytes: 256,
      timeoutSeconds: 30,
      problemOf({ desiredAPIVersion, objects }) {
        if (typeof desiredAPIVersion !== 'string') return 'request.desiredAPIVersion must be a string'
        const isList = objects === null || (Array.isArray(objects) && objects.every(isRecord))
        return isList ? undefined : 'request.objects must be an array of objects'
      },
      async respond({ objects, desiredAPIVersion }, context) {
        const convertedObjects: object[] = []
        for (const object of objects ?? []) convertedObjects.push(await convertOne(object, desiredAPIVersion, context))
        return { convertedObjects, result: { status: 'Success' } }
      },
      fail: (error) => ({ result: { status: 'Failure', message: messageOf(error) } }),
    }),
  }
}

/**
 * Builds the whole object that a conversion function's `result` describes. The metadata is that of `source`. The result's
 * labels and annotations are merged into it, and the value `undefined` removes one.
 */
export function convertedObject(source: KubeObject, result: unknown, apiVersion: string): KubeObject {
  if (!isRecord(result)) {
    throw new TypeError(`the conversion function must return an object with a spec, got ${describeSecret(result)}`)
  }
  const metadata = { ...source.metadata }
  for (const field of ['labels', 'annotations'] as const) {
    const given = (result as KubeObject).metadata?.[field]
    if (!given) continue
    const merged = Object.entries({ ...metadata[field], ...given }).filter(([, value]) => value !== undefined)
    Object.assign(metadata, { [field]: Object.fromEntries(merged) })
  }
  return { ...result, apiVersion, kind: source.kind!, metadata }
}

/** Whether a version of a defined resource has conversion functions. */
export function hasConversion(version: { readonly convert?: unknown } = {}): boolean {
  return version.convert !== undefined
}

/** The annotations that hold the fields of other versions. */
export function savedAnnotations({ metadata }: KubeObject): Record<string, string> {
  return Object.fromEntries(Object.entries(metadata?.annotations ?? {}).filter(([key]) => key.includes(SAVED_FIELDS)))
}

export function withoutSavedFields(object: KubeObject): KubeObject {
  return withAnnotations(
    object,
    Object.fromEntries(Object.keys(savedAnnotations(object)).map((key) => [key, undefined])),
  )
}

export function versionsWithSavedFields(object: KubeObject): string[] {
  const keys = Object.keys(savedAnnotations(object)).filter((key) => !key.startsWith(KEPT_VALUES) && key !== PACKED)
  return [...new Set(keys.map((key) => key.split(SAVED_FIELDS)[0]!))]
}

/** Merges annotations into a copy of an object. The value `undefined` removes one. */
export function withAnnotations(object: KubeObject, changes: Readonly<Record<string, string | undefined>>): KubeObject {
  if (Object.keys(changes).length === 0) return object
  const { annotations, ...metadata } = object.metadata ?? {}
  const merged = Object.entries({ ...annotations, ...changes }).filter(([, value]) => value !== undefined)
  if (merged.length === 0) return { ...object, metadata }
  return { ...object, metadata: { ...metadata, annotations: Object.fromEntries(merged) as Record<string, string> } }
}
