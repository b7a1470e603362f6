import type { Resource } from './resource.ts'

/** `group/version`, or the version alone for the core group. */
export function groupVersion(resource: { readonly group: string; readonly version: string }): string {
  return resource.group === '' ? resource.version : `${resource.group}/${resource.version}`
}

/** Whether a resource's objects are stored in the version in which it serves them. */
export function isStorageVersion(resource: Resource): boolean {
  return groupVersion(resource) === resource.storageApiVersion
}
