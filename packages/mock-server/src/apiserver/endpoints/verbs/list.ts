import { interpretListError, newMethodNotSupported, type RequestListOptions } from '@freshread/core/apiserver'
import { requestListOptions } from './list-options.ts'
import { predicateOf, rangeOf } from './predicate.ts'
import { selectingStorage } from '../../storage/version-selection.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { storageVersion, watch } from './watch.ts'
import { recordNamedVersion } from './named-versions.ts'
import { beginStaleCheck } from './stale-read.ts'

/**
 * Serves a list request, or starts a watch if the request asks for one (`pkg/endpoints/handlers/get.go: ListResource`).
 */
export async function list(scope: RequestScope): Promise<VerbResult> {
  const options = await requestListOptions(scope)
  if (options.watch || scope.watchPath) {
    if (!scope.resource.verbs.includes('watch')) throw newMethodNotSupported(scope.resource, 'watch')
    return watch(scope, options)
  }
  return { type: 'list', list: await listObjects(scope, options) }
}

/** Lists the objects that the request's options select. */
export async function listObjects(
  scope: RequestScope,
  options: RequestListOptions,
): Promise<Extract<VerbResult, { type: 'list' }>['list']> {
  const { resource, trace, signal } = scope
  const predicate = predicateOf(scope, options).with({ limit: options.limit, continue: options.continue })
  const { key, recursive } = rangeOf(resource, scope.namespace, predicate)
  const resourceVersion = storageVersion(scope, options)
  const { resourceVersionMatch } = options
  const canBeStale = acceptsAnyNewer(options)
  const checkStale = canBeStale ? beginStaleCheck(scope, { key, recursive, predicate }) : undefined
  const storage = selectingStorage(scope.host.storageOf(resource), resource, predicate)
  try {
    const result = await storage.getList(key, {
      resourceVersion,
      resourceVersionMatch,
      predicate,
      recursive,
      trace,
      signal,
    })
    checkStale?.()
    if (canBeStale) scope.host.expiredVersions?.allow(resource, Number(result.resourceVersion))
    return result
  } catch (error) {
    recordNamedVersion(scope, key, error)
    throw interpretListError(error, resource)
  }
}

/**
 * Whether a list has "not older than" semantics, so that any state at or after its resourceVersion satisfies it. Only
 * such a list can return stale data.
 */
function acceptsAnyNewer({
  resourceVersion,
  resourceVersionMatch,
  limit,
  continue: token,
}: RequestListOptions): boolean {
  if (resourceVersion === '' || token !== '') return false
  return resourceVersionMatch === '' ? resourceVersion === '0' || limit <= 0 : resourceVersionMatch !== 'Exact'
}
