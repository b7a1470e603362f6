import { FinalBookmarks } from '../apiserver/resources/final-bookmarks.ts'
import { kubeServerOver, type KubeServer } from '../server/kube-server.ts'
import { checkOptions, type KubeServerOptions } from '../server/options.ts'
import { hasRisingVersions, Server } from '../server/server.ts'

const running = new Set<Server>()
let highestOfClosed = 0
/** The bookmarks that servers have sent on closing. Only the next server can start at their version. */
let bookmarksOfClosed = new FinalBookmarks()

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
  const finalBookmarks = hasRisingVersions(options) ? bookmarksOfClosed : undefined
  const server = new Server(options, {
    versionFloor,
    finalBookmarks,
    onFinalBookmarks: (start, resources) => bookmarksOfClosed.record(start, resources),
  })
  if (finalBookmarks !== undefined) bookmarksOfClosed = new FinalBookmarks()
  running.add(server)
  server.onClose(() => {
    highestOfClosed = versionFloor()
    running.delete(server)
  })
  return kubeServerOver(server)
}
