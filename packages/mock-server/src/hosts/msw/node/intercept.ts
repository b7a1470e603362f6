import { interceptWith, type Intercept } from '../interception.ts'
import type { Route } from '../router.ts'
import { reclaimWebSockets } from './globals.ts'
import { repairJsdomSockets } from './jsdom-sockets.ts'
import { processRouter } from './router.ts'
import { hasLink, serveLinks } from './socket-links.ts'

/** Prepares to intercept every HTTP and WebSocket client of this process. */
export async function interceptProcess(rank?: Route['rank']): Promise<Intercept> {
  const intercept = await interceptWith('setupKubeServer', { router: processRouter, rank, onUpgrade: serveLinks })
  return async (target) => {
    const interception = await intercept(target)
    const isMocked = (url: URL): boolean => processRouter.matches(url) || hasLink(interception.listHandlers(), url.href)
    const restoreWebSocket = reclaimWebSockets(isMocked)
    const restoreJsdomSockets = repairJsdomSockets(isMocked)
    const stop = async (): Promise<void> => {
      restoreJsdomSockets()
      restoreWebSocket()
      await interception.stop()
    }
    return { ...interception, stop }
  }
}
