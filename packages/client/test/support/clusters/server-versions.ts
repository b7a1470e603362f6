import { emulatedVersions, FeatureGates } from '@freshread/core'

export interface ServerVersion {
  readonly emulatedVersion: string
  /** Consistent reads that time out in the cache return 429 instead of falling back to storage. */
  readonly skipFallback: boolean
}

/** Every emulated version. From 1.37, each version appears both with and without `skipFallback`. */
export const serverVersions: readonly ServerVersion[] = emulatedVersions.flatMap((emulatedVersion) => {
  const settings = new FeatureGates({ emulatedVersion }).isAtLeast('1.37') ? [false, true] : [false]
  return settings.map((skipFallback) => ({ emulatedVersion, skipFallback }))
})
