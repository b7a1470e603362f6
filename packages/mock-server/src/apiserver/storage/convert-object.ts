import type { KubeObject } from '@freshread/core'
import { copyJSON, goQuote, messageOf, setOwn } from '@freshread/core/apiserver'
import { callWebhook, type WebhookHost } from '../webhook-client/call.ts'
import { WebhookFailure } from '../webhook-client/network.ts'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'
import { fieldsAt, listAt, stringAt } from '../resources/fields.ts'
import type { WebhookConversion } from '../resources/resource.ts'
import { newUid } from '../resources/system-fields.ts'
import { validateAnnotations, validateLabels } from '../metadata/labels.ts'

/** The timeout of a conversion webhook, in seconds. */
const TIMEOUT = 30

/**
 * Converts an object to another version by calling its CRD's webhook
 * (`apiextensions-apiserver: pkg/apiserver/conversion: webhook_converter.go`). Does not mutate the object. Throws if
 * the webhook fails or its response is invalid.
 */
export async function convertObject(
  host: WebhookHost,
  { client, reviewVersions }: WebhookConversion,
  object: KubeObject,
  apiVersion: string,
): Promise<KubeObject> {
  const { apiVersion: from = '', kind = '' } = object
  const webhook = `conversion webhook for ${from}, Kind=${kind}`
  const version = reviewVersions.find((known) => known === 'v1' || known === 'v1beta1')
  if (version === undefined) throw new Error('no supported conversion review versions')
  const uid = newUid()
  const request = { uid, desiredAPIVersion: apiVersion, objects: [object] }
  const review = { kind: 'ConversionReview', apiVersion: `apiextensions.k8s.io/${version}`, request }
  let converted: readonly unknown[]
  try {
    converted = readResponse(await callWebhook(host, { client, seconds: TIMEOUT, review }), version, uid)
  } catch (error) {
    if (!(error instanceof WebhookFailure)) throw error
    throw new Error(`${webhook} failed: ${error.message}`, { cause: error })
  }
  if (converted.length !== 1) throw new Error(`${webhook} returned ${converted.length} objects, expected 1`)
  const [result] = converted
  const given = { apiVersion: stringAt(Object(result), 'apiVersion'), kind: stringAt(Object(result), 'kind') }
  const wrong = (what: string, expected: string, received: string): Error =>
    new Error(
      `${webhook} returned invalid object at index 0: invalid ${what} (expected ${expected}, received ${received})`,
    )
  if (given.apiVersion !== apiVersion) throw wrong('groupVersion', apiVersion, given.apiVersion)
  if (given.kind !== kind) throw wrong('kind', kind, given.kind)
  checkSame(webhook, object, result as KubeObject)
  try {
    return { ...(result as KubeObject), metadata: restoredMetadata(object, result as KubeObject) }
  } catch (error) {
    throw new Error(`${webhook} returned invalid metadata: ${messageOf(error)}`, { cause: error })
  }
}

function readResponse(body: unknown, version: string, uid: string): readonly unknown[] {
  const review = Object(body) as JsonObject
  const response = fieldsAt(review, 'response')
  if (version === 'v1') {
    const [apiVersion, kind] = [stringAt(review, 'apiVersion'), stringAt(review, 'kind')]
    const expected = 'apiextensions.k8s.io/v1, Kind=ConversionReview'
    const given = `${apiVersion}, Kind=${kind}`
    if (given !== expected) throw new WebhookFailure(`expected webhook response of ${expected}, got ${given}`)
  }
  if (response === undefined) throw new WebhookFailure('no response provided')
  const given = stringAt(response, 'uid')
  if (version === 'v1' && given !== uid)
    throw new WebhookFailure(`expected response.uid=${goQuote(uid)}, got ${goQuote(given)}`)
  const result = fieldsAt(response, 'result')
  const status = stringAt(result, 'status')
  if (status === 'Success') return listAt(response, 'convertedObjects')
  throw new WebhookFailure(stringAt(result, 'message') || `response.result.status was '${status}', not 'Success'`)
}

function checkSame(webhook: string, before: KubeObject, after: KubeObject): void {
  for (const [field, name] of [
    ['name', 'name'],
    ['namespace', 'namespace'],
    ['uid', 'UID'],
  ] as const) {
    const [expected, given] = [stringAt(before.metadata, field), stringAt(fieldsAt(after, 'metadata'), field)]
    if (expected !== given)
      throw new Error(`${webhook} returned invalid object: must have the same ${name}: ${expected} != ${given}`)
  }
}

/** Restores the original metadata, except for labels and annotations, which a conversion webhook may change. */
function restoredMetadata(before: KubeObject, after: KubeObject): KubeObject['metadata'] {
  if (after.metadata === undefined) throw new Error('missing metadata in converted object')
  const metadata = copyJSON(before.metadata)
  for (const field of ['labels', 'annotations'] as const) {
    const converted: unknown = after.metadata[field]
    delete metadata[field]
    if (converted === undefined || converted === null) continue
    if (!isJsonObject(converted))
      throw new Error(`invalid metadata.${field} of type ${typeof converted} in converted object`)
    const odd = Object.keys(converted).find((key) => typeof converted[key] !== 'string')
    if (odd !== undefined) {
      const type = typeof converted[odd] === 'number' ? 'int64' : typeof converted[odd]
      throw new Error(`metadata.${field}[${odd}] must be a string, but is ${type} in converted object`)
    }
    const map = converted as Record<string, string>
    const [error] =
      field === 'labels' ? validateLabels('metadata.labels', map) : validateAnnotations('metadata.annotation', map)
    if (error !== undefined) throw new Error(error.message)
    setOwn(metadata, field, map)
  }
  return metadata
}
