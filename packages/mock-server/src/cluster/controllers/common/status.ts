import { KubeError } from '@freshread/client'
import { toError } from '@freshread/core/apiserver'
import { sortedThroughout } from '../../../lib/go/order.ts'
import type { ClusterContext } from '../../framework/component.ts'
import type { ResourceName, ResourceTypes } from '../../framework/resources.ts'

/** A partial update, in which `undefined` removes a field. */
export type Changes<T> = { [K in keyof T]?: T[K] | undefined }

type ResourceWithStatus = { [R in ResourceName]: ResourceTypes[R] extends { status: object } ? R : never }[ResourceName]

/**
 * Merges `changes` into the object's status, and sends an update only if the status has changed. Returns the resulting
 * object.
 */
export async function updateStatus<R extends ResourceWithStatus>(
  context: ClusterContext,
  resource: R,
  object: ResourceTypes[R],
  changes: Changes<ResourceTypes[R]['status']>,
): Promise<ResourceTypes[R]> {
  const status = { ...object.status, ...changes }
  return isEquivalent(status, object.status) ? object : context.api(resource).status.update({ ...object, status })
}

/** Compares JSON values, ignoring the zeros, empty strings and empty lists that the API server omits. */
export function isEquivalent(a: unknown, b: unknown): boolean {
  return JSON.stringify(sortedThroughout(a), omitEmpty) === JSON.stringify(sortedThroughout(b), omitEmpty)
}

function omitEmpty(_key: string, value: unknown): unknown {
  const isEmpty = value === 0 || value === '' || value === null || (Array.isArray(value) && value.length === 0)
  return isEmpty ? undefined : value
}

/** Returns the API server's error message, for use in an Event or a condition. */
export function failureMessage(error: unknown): string {
  return (error instanceof KubeError && error.status?.message) || toError(error).message
}
