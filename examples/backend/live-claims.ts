import type { KubeServer } from '@freshread/mock-server'

/** For tests. A finalizer keeps a deleted claim until a controller releases it, so a dump alone would hide the delete. */
export async function liveClaims(server: KubeServer): Promise<string[]> {
  const claims = await server.dump('persistentvolumeclaims')
  return claims.filter(({ metadata }) => !metadata.deletionTimestamp).map(({ metadata }) => metadata.name!)
}
