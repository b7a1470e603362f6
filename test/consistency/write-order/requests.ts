import { type KubeClient, KubeError } from '@freshread/client'
import type { HttpRequest } from '../../../packages/client/test/support/http-clients.ts'
import type { Write } from './program.ts'

/** Resolves for any HTTP status, and rejects only if there is no response. */
export type Writer = (request: HttpRequest) => Promise<{ readonly status: number }>

const COLLECTION = '/apis/apps/v1/namespaces/default/deployments'
const MERGE_PATCH = 'application/merge-patch+json'

export function deploymentOf(name: string, replicas: number): object {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
  const spec = { replicas, selector: { matchLabels: labels }, template }
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec }
}

/** Unlike `SENDERS.KubeClient`, this passes on a patch's content type. */
export function writerOf(kube: KubeClient): Writer {
  return async ({ method, path, headers, body, signal }) => {
    try {
      await kube.request({ method, path, body, contentType: headers!['content-type']! }, { signal })
      return { status: 200 }
    } catch (error) {
      if (error instanceof KubeError) return { status: error.code }
      throw error
    }
  }
}

/** Returns the number of the call to which an attempt belongs. */
export function callOf({ url }: Request): number {
  return Number(new URL(url).searchParams.get('fieldManager'))
}

/** @param id the call's number, which is also the value that it writes */
export function requestOf({ verb, name }: Pick<Write, 'verb' | 'name'>, id: number): HttpRequest {
  const request = (method: string, suffix: string, body?: object, type = 'application/json'): HttpRequest => ({
    method,
    path: `${COLLECTION}${suffix}?fieldManager=${id}${verb === 'apply' ? '&force=true' : ''}`,
    headers: { 'content-type': type },
    body: JSON.stringify(body),
  })
  const whole = deploymentOf(name, id)
  switch (verb) {
    case 'create':
      return request('POST', '', whole)
    case 'delete':
      return request('DELETE', `/${name}`)
    case 'apply':
      return request('PATCH', `/${name}`, whole, 'application/apply-patch+yaml')
    case 'update':
      return request('PUT', `/${name}`, whole)
    case 'patch':
      return request('PATCH', `/${name}`, { spec: { replicas: id } }, MERGE_PATCH)
    case 'status':
      return request('PATCH', `/${name}/status`, { status: { replicas: id } }, MERGE_PATCH)
    case 'scale':
      return request('PATCH', `/${name}/scale`, { spec: { replicas: id } }, MERGE_PATCH)
  }
}
