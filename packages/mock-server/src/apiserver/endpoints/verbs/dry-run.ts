import type { GuaranteedUpdateOptions, KubeObject, Preconditions, Storage } from '@freshread/core'
import { isStorageError, newInvalidObjectError, newKeyNotFoundError } from '@freshread/core/apiserver'
import type { RequestScope } from '../../request/scope.ts'
import { groupVersion } from '../../resources/group-version.ts'
import { convertObject } from '../../storage/convert-object.ts'

/** Converts a dry run's result to the stored version and back, as a real write would (`dryrun.go: copyInto`). */
export async function throughStoredVersion({ host, resource }: RequestScope, object: KubeObject): Promise<KubeObject> {
  const { conversion, storageApiVersion } = resource
  if (conversion === undefined || groupVersion(resource) === storageApiVersion) return object
  const stored = await convertObject(host, conversion, object, storageApiVersion)
  return convertObject(host, conversion, conversion.read(stored), groupVersion(resource))
}

/** Returns the result of an update without storing it (`pkg/registry/generic/registry/dryrun.go: GuaranteedUpdate`). */
export async function dryUpdate(
  storage: Storage,
  key: string,
  options: GuaranteedUpdateOptions<KubeObject>,
): Promise<KubeObject> {
  const current = await storage.get(key, { ignoreNotFound: true })
  if (current === undefined && options.ignoreNotFound !== true) throw newKeyNotFoundError(key, 0)
  checkPreconditions(key, options.preconditions, current?.object ?? { metadata: {} })
  const { object } = await options.tryUpdate(current, { resourceVersion: current?.resourceVersion ?? 0 })
  return object
}

/** Throws if the object fails a precondition (`pkg/storage/interfaces.go: Preconditions.Check`). */
export function checkPreconditions(key: string, preconditions: Preconditions | undefined, object: KubeObject): void {
  const { uid, resourceVersion } = preconditions ?? {}
  if (uid !== undefined && uid !== object.metadata.uid) {
    throw newInvalidObjectError(
      key,
      `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${object.metadata.uid ?? ''}`,
    )
  }
  if (resourceVersion !== undefined && resourceVersion !== object.metadata.resourceVersion) {
    throw newInvalidObjectError(
      key,
      `Precondition failed: ResourceVersion in precondition: ${resourceVersion}, ResourceVersion in object meta: ${object.metadata.resourceVersion ?? ''}`,
    )
  }
}

export function isKeyNotFound(error: unknown): boolean {
  return isStorageError(error, 'key not found')
}
