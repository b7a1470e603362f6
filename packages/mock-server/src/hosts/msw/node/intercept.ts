import { interceptWith, type Intercept } from '../interception.ts'
import type { Route } from '../router.ts'
import { reclaimWebSockets } from './globals.ts'
import { processRouter } from './router.ts'
import { hasLink, serveLinks } from './socket-links.ts'

/** Prepares to intercept every HTTP and WebSocket client of this process. */
export async function interceptProcess(rank?: Route['rank']): Promise<Intercept> {
  const intercept = await interceptWith('setupKubeServer', { router: processRouter, rank, onUpgrade: serveLinks })
  return async (target) => {
    const interception = await intercept(target)
    const restoreWebSocket = reclaimWebSockets(
      (url) => processRouter.matches(url) || hasLink(interception.listHandlers(), url.href),
    )
    const stop = async (): Promise<void> => {
      restoreWebSocket()
      await interception.stop()
    }
    return { ...interception, stop }
  }
}
