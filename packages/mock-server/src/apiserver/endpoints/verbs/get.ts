import { interpretGetError } from '@freshread/core'
import { isNotFound } from '@freshread/core/apiserver'
import { firstValue } from '../../wire/query.ts'
import { keyOf } from '../../resources/storage-key.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { recordNamedVersion } from './named-versions.ts'
import { beginStaleCheck } from './stale-read.ts'

/** Reads one object (`pkg/endpoints/handlers/get.go: GetResource`). */
export async function get(scope: RequestScope): Promise<VerbResult> {
  const { resource, namespace, name, trace, signal } = scope
  const resourceVersion = firstValue(scope.query, 'resourceVersion') ?? ''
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
