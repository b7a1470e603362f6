/** Media types of patches (`apimachinery: pkg/types/patch.go`). */
export type PatchType =
  | 'application/json-patch+json'
  | 'application/merge-patch+json'
  | 'application/strategic-merge-patch+json'
  | 'application/apply-patch+yaml'

/** The patch types of built-in kinds, in the order in which error messages list them. */
export const PATCH_TYPES: readonly PatchType[] = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
]

/** Patch types of custom resources, which have no strategic merge. */
export const CUSTOM_PATCH_TYPES: readonly PatchType[] = PATCH_TYPES.filter((type) => !type.includes('strategic'))
