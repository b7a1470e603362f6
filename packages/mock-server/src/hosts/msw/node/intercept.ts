import { interceptWith, type Intercept } from '../interception.ts'
import type { Route } from '../router.ts'
import { repairDomSockets } from './dom-sockets.ts'
import { acceptForeignEvents } from './foreign-events.ts'
import { reclaimWebSockets } from './globals.ts'
import { processRouter } from './router.ts'
import { hasLink, serveLinks } from './socket-links.ts'

/** Prepares to intercept every HTTP and WebSocket client of this process. */
export async function interceptProcess(rank?: Route['rank'], caller = 'setupKubeServer'): Promise<Intercept> {
  const intercept = await interceptWith(caller, { router: processRouter, rank, onUpgrade: serveLinks })
  return async (target) => {
    const interception = await intercept(target)
    // A wrapper of the WebSocket class stays in place if other code has wrapped it again, so it must become inactive.
    let isStopped = false
    const isMocked = (url: URL): boolean =>
      !isStopped && (processRouter.matches(url) || hasLink(interception.listHandlers(), url.href))
    const restoreWebSocket = reclaimWebSockets(isMocked)
    const restoreDomSockets = repairDomSockets(isMocked)
    const restoreEvents = acceptForeignEvents(isMocked)
    const stop = async (): Promise<void> => {
      isStopped = true
      restoreEvents()
      restoreDomSockets()
      restoreWebSocket()
      await interception.stop()
    }
    return { ...interception, stop }
  }
}
