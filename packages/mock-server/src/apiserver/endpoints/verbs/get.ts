import { interpretGetError, invalid, isNotFound, newInvalid, parseUint64 } from '@freshread/core/apiserver'
import { firstValue } from '../../wire/query.ts'
import { keyOf } from '../../resources/storage-key.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { recordNamedVersion } from './named-versions.ts'
import { beginStaleCheck } from './stale-read.ts'

/** Reads one object (`pkg/endpoints/handlers/get.go: GetResource`). */
export async function get(scope: RequestScope): Promise<VerbResult> {
  const { resource, namespace, name, trace, signal } = scope
  const resourceVersion = firstValue(scope.query, 'resourceVersion') ?? ''
  if (resourceVersion !== '' && scope.host.emulatedMinor >= 38) validateResourceVersion(scope, resourceVersion)
  const key = keyOf(resource, namespace, name)
  const checkStale = resourceVersion === '' ? undefined : beginStaleCheck(scope, { key, recursive: false })
  try {
    const object = await scope.host.storageOf(resource).get(key, { resourceVersion, trace, signal })
    checkStale?.()
    return { type: 'object', code: 200, object }
  } catch (cause) {
    recordNamedVersion(scope, key, cause)
    const error = interpretGetError(cause, resource, name)
    if (isNotFound(error)) checkStale?.()
    throw error
  }
}

/**
 * Throws the 422 that Kubernetes 1.38 returns for a malformed resourceVersion (`InterpretGetError`). Earlier versions
 * return the error of whichever layer parses it: 500 from the cache, and 400 from storage.
 */
function validateResourceVersion({ resource, name }: RequestScope, resourceVersion: string): void {
  try {
    parseUint64(resourceVersion)
  } catch (error) {
    const cause = invalid('resourceVersion', resourceVersion, (error as Error).message)
    throw newInvalid({ group: resource.group, kind: resource.resource }, name, [cause])
  }
}
