// The server also uses this module when no cluster is enabled, so the module must not load the client package.
import { deepEqual, toError } from '@freshread/core/apiserver'
import { formatTime } from '../../lib/format-time.ts'
import type { ApiObject, Namespace } from '../framework/objects.ts'
import { deletionConditions, type DeletionResult } from './namespace-conditions.ts'

const FINALIZER = 'kubernetes'

/** One resource's objects in the namespace. */
export interface NamespaceContent {
  /** The resource's name, in the form `resource.group`. */
  readonly name: string
  /** Deletes the objects, and returns those that remain. */
  deleteAll(): Promise<readonly ApiObject[]>
}

export interface NamespaceAccess {
  /** Sends a request to the API server and returns the response body, or `undefined` for a 404. */
  request(method: string, path: string, body?: object, contentType?: string): Promise<unknown>
  contentOf(namespace: string): NamespaceContent[]
  now(): number
}

/**
 * The namespace controller's reconcile: empties a deleted namespace, reports what remains, and removes the namespace's
 * `kubernetes` finalizer once nothing remains.
 */
export async function terminateNamespace(access: NamespaceAccess, name: string): Promise<void> {
  const request = (method: string, subresource = '', body?: object, type?: string): Promise<Namespace | undefined> =>
    access.request(method, `/api/v1/namespaces/${name}${subresource}`, body, type) as Promise<Namespace | undefined>
  // Get the namespace again, so that a stale watch event cannot make this function empty a new namespace of the same
  // name.
  const namespace = await request('GET')
  if (!namespace?.metadata.deletionTimestamp) return
  const result = await deleteContent(access.contentOf(name))
  const conditions = deletionConditions(namespace, result, formatTime(access.now()))
  const isReported = conditions.every((wanted) =>
    namespace.status.conditions?.some((other) => deepEqual(other, wanted)),
  )
  const updated = isReported
    ? namespace
    : await request('PATCH', '/status', { status: { conditions } }, 'application/strategic-merge-patch+json')
  if (result.errors[0]) throw result.errors[0]
  if (result.objects.size > 0 || !updated?.spec.finalizers?.includes(FINALIZER)) return
  const finalizers = updated.spec.finalizers.filter((finalizer) => finalizer !== FINALIZER)
  await request('PUT', '/finalize', { ...updated, spec: { finalizers } })
}

/**
 * Deletes the namespace's objects. Other objects are deleted only after all pods are gone, so that no pod runs without
 * its NetworkPolicies or Secrets.
 */
async function deleteContent(contents: readonly NamespaceContent[]): Promise<DeletionResult> {
  const result: DeletionResult = { objects: new Map(), errors: [] }
  const pods = contents.find(({ name }) => name === 'pods.')!
  for (const content of new Set([pods, ...contents])) {
    try {
      const remaining = await content.deleteAll()
      if (remaining.length === 0) continue
      result.objects.set(content.name, remaining)
      if (content === pods) break
    } catch (error) {
      result.errors.push(toError(error))
    }
  }
  return result
}
