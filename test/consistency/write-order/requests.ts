import { type KubeClient, KubeError, type KubeObject } from '@freshread/client'
import type { HttpRequest } from '../../../packages/client/test/support/http-clients.ts'
import { LEASE, type Write } from './program.ts'

/** Resolves for any HTTP status, and rejects only if there is no response. */
export type Writer = (request: HttpRequest) => Promise<{ readonly status: number }>

const DEPLOYMENTS_PATH = '/apis/apps/v1/namespaces/default/deployments'
const LEASES_PATH = '/apis/coordination.k8s.io/v1/namespaces/default/leases'
const APPLY_PATCH = 'application/apply-patch+yaml'
const MERGE_PATCH = 'application/merge-patch+json'

/** Returns the Lease or a Deployment, with `value` in its spec. */
export function objectOf(name: string, value: number): object {
  if (name === LEASE)
    return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name }, spec: specOf(name, value) }
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
  const spec = { ...specOf(name, value), selector: { matchLabels: labels }, template }
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec }
}

function specOf(name: string, value: number): object {
  return name === LEASE ? { leaseTransitions: value } : { replicas: value }
}

/** Unlike `SENDERS.KubeClient`, this passes on a patch's content type, and checks an apply of only a status. */
export function writerOf(kube: KubeClient): Writer {
  return async ({ method, path, headers, body, signal }) => {
    const contentType = headers!['content-type']!
    const object = contentType === APPLY_PATCH ? (JSON.parse(body as string) as KubeObject) : {}
    try {
      if ('status' in object) {
        const fieldManager = new URLSearchParams(path.split('?')[1]).get('fieldManager')!
        await kube
          .resource('apps/v1', 'deployments', { namespace: 'default' })
          .apply(object as {}, { fieldManager, signal })
      } else {
        await kube.request({ method, path, body, contentType }, { signal })
      }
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
    path: `${name === LEASE ? LEASES_PATH : DEPLOYMENTS_PATH}${suffix}?fieldManager=${id}${verb === 'apply' ? '&force=true' : ''}`,
    headers: { 'content-type': type },
    body: JSON.stringify(body),
  })
  const whole = objectOf(name, id)
  switch (verb) {
    case 'create':
      return request('POST', '', whole)
    case 'delete':
      return request('DELETE', `/${name}`)
    case 'apply':
      return request('PATCH', `/${name}`, whole, APPLY_PATCH)
    case 'apply of a status':
      return request('PATCH', `/${name}`, { ...whole, spec: undefined, status: { replicas: id } }, APPLY_PATCH)
    case 'update':
      return request('PUT', `/${name}`, whole)
    case 'patch':
      return request('PATCH', `/${name}`, { spec: specOf(name, id) }, MERGE_PATCH)
    case 'status':
      return request('PATCH', `/${name}/status`, { status: { replicas: id } }, MERGE_PATCH)
    case 'scale':
      return request('PATCH', `/${name}/scale`, { spec: { replicas: id } }, MERGE_PATCH)
  }
}
