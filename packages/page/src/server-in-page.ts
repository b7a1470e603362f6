import { createKubeServer } from '@freshread/mock-server'
import { Cluster } from './cluster.ts'
import { DEMO_IMAGES } from './pods/demo-images.ts'

/** Starts a server in this page. */
export async function startCluster(): Promise<Cluster> {
  const server = createKubeServer({ journalBodies: true, cluster: { nodes: 3, images: DEMO_IMAGES } })
  await server.ready()
  return new Cluster((path, init) => server.fetch(path, init))
}
