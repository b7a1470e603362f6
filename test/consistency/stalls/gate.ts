import { type ServerVersion, serverVersions } from '../../../packages/client/test/support/clusters/server-versions.ts'

/** The feature gate with which a consistent read gets 429, instead of falling back to etcd. */
export const GATE_429 = { ConsistentListFromCacheSkipTimeoutFallback: true }

/** Picks a server version that has {@link GATE_429} enabled. Consecutive seeds cycle through those versions. */
export function gatedVersionOf(seed: number): ServerVersion {
  const gated = serverVersions.filter(({ skipFallback }) => skipFallback)
  return gated[seed % gated.length]!
}
