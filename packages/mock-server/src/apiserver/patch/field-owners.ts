import type { KubeObject } from '@freshread/core'
import { deepEqual, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeRequest } from '../wire/message.ts'
import { groupVersion } from '../resources/group-version.ts'
import { applyServerSide, TypedErrors, updateManagedFields, type WriteContext } from './managed-fields/index.ts'
import { addFindings, findingsOf, type RequestScope } from '../request/scope.ts'
import { isTooLargeToStore } from './too-large-to-store.ts'
import { type Converted, ConversionNeeded } from '../storage/conversion-needed.ts'

/** Caches the results of conversion webhooks for each request. */
const conversions = new WeakMap<KubeRequest, Map<string, Converted>>()

function converted({ request }: RequestScope, object: KubeObject, apiVersion: string): KubeObject {
  const known = conversions.getOrInsertComputed(request, () => new Map<string, Converted>())
  const key = `${apiVersion} ${stringifyJSON(object)}`
  const answer = known.get(key)
  if (answer === undefined) throw new ConversionNeeded(object, apiVersion, (given) => known.set(key, given))
  if ('problem' in answer) throw new TypedErrors([answer.problem])
  return answer.object
}

function writeContext(scope: RequestScope, manager: string, live: KubeObject | undefined): WriteContext {
  const { resource, host } = scope
  return {
    resource,
    subresource: scope.subresource?.name ?? '',
    manager,
    now: host.clock.now(),
    // A create needs no conversion, because no manager owns fields in another version yet.
    ...(live !== undefined &&
      resource.conversion !== undefined && {
        convert: (object: KubeObject, apiVersion: string) => converted(scope, object, apiVersion),
      }),
    versions: (apiVersion) => {
      const slash = apiVersion.indexOf('/')
      const group = apiVersion.slice(0, Math.max(0, slash))
      // Two API groups can serve the same resource: Events are in both the core group and `events.k8s.io`. Treat the other
      // group's versions as missing, so that managedFields entries written through that group are dropped.
      if (group !== resource.group) return undefined
      const version = apiVersion.slice(slash + 1)
      if (resource.allVersions === undefined) return host.registry.find(group, version, resource.resource)
      // Search all versions of the CRD, because conversion also works for unserved ones. Fail if the version was removed.
      const found = resource.allVersions().find((one) => one.version === version)
      if (found !== undefined) return found
      throw new TypedErrors([`request to convert CR to an invalid group/version: ${apiVersion}`])
    },
  }
}

/**
 * Returns the object with its managedFields updated for a write by `manager`. Both objects are in the storage version,
 * and neither is modified.
 *
 * @param live the current object, `undefined` on a create
 */
export function noteUpdate(
  scope: RequestScope,
  live: KubeObject | undefined,
  object: KubeObject,
  manager: string,
): KubeObject {
  const { resource, request, query } = scope
  // If the object is too large to store, drop its managedFields, which may make it small enough.
  if (isTooLargeToStore(request, object) && !query.has('dryRun')) addFindings(scope, { withoutManagedFields: true })
  const { withoutManagedFields, empty } = findingsOf(scope)
  if (withoutManagedFields === true) {
    const { managedFields: _managedFields, ...metadata } = object.metadata
    return { ...object, metadata }
  }
  const noted = updateManagedFields({
    ...writeContext(scope, manager, live),
    live: live === undefined ? undefined : resource.fromStorage(live),
    // Skip `fromStorage` for a custom resource, because it would prune unknown fields that the write must keep.
    object: resource.builtIn ? resource.fromStorage(object) : { ...object, apiVersion: groupVersion(resource) },
    empty,
  })
  return resource.toStorage(noted)
}

/** Returns the result of a server-side apply, in the request's version. Defaults of built-in kinds are not applied yet. */
export function applyConfiguration(
  scope: RequestScope,
  live: KubeObject | undefined,
  applied: KubeObject,
  options: { readonly manager: string; readonly force: boolean },
): KubeObject {
  // Called only for its exception: it throws if the object is so large that computing managedFields would take seconds.
  isTooLargeToStore(scope.request, applied)
  return applyServerSide({
    ...writeContext(scope, options.manager, live),
    live: live === undefined ? undefined : scope.resource.fromStorage(live),
    applied,
    force: options.force,
    setDefaults: scope.resource.builtIn ? undefined : scope.resource.strategy.setDefaults,
  })
}

/**
 * Restores the timestamps in managedFields if nothing else changed, so that a no-op write stays a no-op
 * (`fieldmanager.IgnoreManagedFieldsTimestampsTransformer`).
 */
export function ignoreManagedFieldsTimes(object: KubeObject, current: KubeObject): KubeObject {
  const entries = object.metadata.managedFields
  const before = current.metadata.managedFields
  if (entries === undefined || before === undefined || entries.length !== before.length) return object
  const withTimes = entries.map((entry, index) => ({ ...entry, time: before[index]!.time }))
  const restored: KubeObject = {
    ...object,
    metadata: { ...object.metadata, managedFields: withTimes as typeof entries },
  }
  return deepEqual(restored, current) ? restored : object
}
