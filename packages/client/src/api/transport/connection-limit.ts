import { isBrowserFetch } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'

/** Browsers open six HTTP/1.1 connections per origin, so five streams leave one for everything else. */
const WARN_AT = 5

/** Shared by all clients, as the browser's limit is. */
const streamsByOrigin = new Map<string, { open: Set<AbortSignal>; checked: boolean }>()

/** Counts a streaming request until `ended` aborts, and warns when a browser is about to run out of connections. */
export function trackStream(origin: string, ended: AbortSignal, warn: (message: string) => void): void {
  if (ended.aborted) return
  const streams = streamsByOrigin.get(origin) ?? { open: new Set(), checked: false }
  // A log is requested again once its default container is known.
  if (streams.open.has(ended)) return
  streamsByOrigin.set(origin, streams)
  const release = (): void => {
    streams.open.delete(ended)
    if (streams.open.size === 0) streamsByOrigin.delete(origin)
  }
  onAbort(ended, release)
  if (streams.open.add(ended).size < WARN_AT || streams.checked) return
  streams.checked = true
  // Checking `location` first spares Node from loading its fetch implementation.
  if (!('location' in globalThis) || !isBrowserFetch() || isMultiplexed(origin)) return
  warn(
    `FreshRead: ${streams.open.size} watches or log streams are open to ${origin}. Over HTTP/1.1, browsers block all further requests at 6. Pass watchTransport: 'websocket' to KubeClient, or serve the API over HTTP/2.`,
  )
}

function isMultiplexed(origin: string): boolean {
  const entries = performance.getEntries() as { name: string; nextHopProtocol?: string }[]
  return entries.some(
    ({ name, nextHopProtocol = '' }) => name.startsWith(`${origin}/`) && /^h[23]/.test(nextHopProtocol),
  )
}
