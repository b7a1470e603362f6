import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import { describeValue, isRecord } from '../../lib/validate.ts'
import { roundLargeIntegers } from './large-integers.ts'
import { describeObject, reviewHandler } from './review.ts'
import type { Webhook } from './webhook.ts'

interface ConversionOptions {
  /** The CRD's name. */
  readonly crd: string
  /**
   * Returns the object's content in another version: see {@link convertedObject}. It receives a copy, and is not called
   * for an object that already has that version.
   */
  readonly convert: (object: KubeObject, toApiVersion: string) => object | Promise<object>
}

interface ConversionRequest {
  readonly uid: string
  readonly desiredAPIVersion: string
  /** Go encodes an empty list as null. */
  readonly objects: readonly KubeObject[] | null
}

export function conversionWebhook({ crd, convert }: ConversionOptions): Webhook {
  const convertOne = async (object: KubeObject, toApiVersion: string): Promise<object> => {
    if (object.apiVersion === toApiVersion) return object
    try {
      const { value, restore } = roundLargeIntegers(object)
      const converted: KubeObject = restore(convertedObject(value, await convert(value, toApiVersion), toApiVersion))
      // The API server rejects a changed kind, name, namespace or UID, and discards other changes to the metadata.
      const { labels, annotations } = converted.metadata!
      return { ...converted, kind: object.kind, metadata: { ...object.metadata, labels, annotations } }
    } catch (cause) {
      const subject = `${describeObject(object)} from ${object.apiVersion} to ${toApiVersion}`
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
      async respond({ objects, desiredAPIVersion }, signal) {
        const convertedObjects: object[] = []
        for (const object of objects ?? []) {
          signal.throwIfAborted()
          convertedObjects.push(await convertOne(object, desiredAPIVersion))
        }
        return { convertedObjects, result: { status: 'Success' } }
      },
      fail: (error) => ({ result: { status: 'Failure', message: messageOf(error) } }),
    }),
  }
}

/**
 * Builds the whole object that a conversion function's `result` describes. The metadata is that of `source`. The result's
 * labels and annotations are merged into it, and the value `undefined` removes one when the object is encoded.
 */
export function convertedObject(source: KubeObject, result: unknown, apiVersion: string): KubeObject {
  if (!isRecord(result)) {
    throw new TypeError(`the conversion function must return an object with a spec, got ${describeValue(result)}`)
  }
  const metadata = { ...source.metadata }
  for (const field of ['labels', 'annotations'] as const) {
    const given = (result as KubeObject).metadata?.[field]
    if (given) Object.assign(metadata, { [field]: { ...metadata[field], ...given } })
  }
  return { ...result, apiVersion, kind: source.kind!, metadata }
}
