import { parseJSON, stringifyJSON } from '@freshread/core/apiserver'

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
