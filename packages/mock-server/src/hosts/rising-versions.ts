import { kubeServerOver, type KubeServer } from '../server/kube-server.ts'
import { checkOptions, type KubeServerOptions } from '../server/options.ts'
import { Server } from '../server/server.ts'

const running = new Set<Server>()
let highestOfClosed = 0

function versionFloor(): number {
  return Math.max(highestOfClosed, ...[...running].map((server) => server.highestRevision))
}

/**
 * Creates a server whose resourceVersions start above those of every server that this function created earlier. A
 * client that outlives a test remembers the old server's versions, and would otherwise wait for the new server to reach
 * them.
 */
export function createSuccessorServer(options: KubeServerOptions): KubeServer {
  checkOptions(options)
  const server = new Server(options, { versionFloor })
  running.add(server)
  server.onClose(() => {
    highestOfClosed = versionFloor()
    running.delete(server)
  })
  return kubeServerOver(server)
}
