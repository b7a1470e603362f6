import { parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { Webhook } from '../../src/extension.ts'
import { CONSOLE, type Warn } from '../../src/lib/warnings.ts'
import { HOST_SESSION } from '../../src/registries/host-session.ts'

/** An AdmissionReview for a CREATE, unless `request` says otherwise. */
export function admissionReview(request: object): object {
  const defaults = { uid: 'uid', operation: 'CREATE', name: 'a', namespace: 'default', userInfo: { username: 'ada' } }
  return { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request: { ...defaults, ...request } }
}

/** The request that the API server would send with this review. */
export function reviewRequest(review: object | string, init: RequestInit = {}, query = ''): Request {
  const body = typeof review === 'string' ? review : stringifyJSON(review)
  const headers = { 'content-type': 'application/json' }
  return new Request(`https://webhook.invalid/${query}`, { method: 'POST', headers, body, ...init })
}

/** The `response` of a review, with exact integers and a decoded patch. */
export async function responseOf(pending: Promise<Response>): Promise<Record<string, unknown>> {
  const { response } = parseJSON(await (await pending).text()) as { response: { patch?: string } }
  return { ...response, ...(response.patch && { patch: parseJSON(Buffer.from(response.patch, 'base64').toString()) }) }
}

interface Listeners {
  readonly onError?: ((error: unknown) => void) | undefined
  readonly warn?: Warn
}

/** Converts an object through a resource's conversion webhook. Rejects with the message of a failed review. */
export async function convertByReview<T>(
  { conversionWebhook }: { readonly conversionWebhook?: Webhook | undefined },
  object: T,
  desiredAPIVersion: string,
  { onError = () => {}, warn = CONSOLE.options.warn }: Listeners = {},
): Promise<T> {
  const request = { uid: 'uid', desiredAPIVersion, objects: [object] }
  const review = reviewRequest({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request })
  const host = { onError, [HOST_SESSION]: { options: { warn } } }
  const { result, convertedObjects } = await responseOf(conversionWebhook!.fetch(review, host))
  if (!convertedObjects) throw new Error((result as Error).message)
  return (convertedObjects as T[])[0]!
}
