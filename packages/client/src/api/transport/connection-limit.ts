import { isBrowserFetch } from '../../lib/platform.ts'
import { type WarningSession, logWarning } from '../../lib/warnings.ts'

/** Browsers open six HTTP/1.1 connections per origin, so five streams leave one for everything else. */
const WARN_AT = 5

/** The open streams of all clients, because the browser's connection limit applies to all of them together. */
const streamsByOrigin = new Map<string, { open: Set<object>; checked: boolean }>()

/** Counts a stream until the returned function is called. Warns when a browser is about to run out of connections. */
export function trackStream(origin: string, session: WarningSession): () => void {
  const streams = streamsByOrigin.getOrInsertComputed(origin, () => ({ open: new Set(), checked: false }))
  const release = (): void => {
    if (streams.open.delete(release) && streams.open.size === 0) streamsByOrigin.delete(origin)
  }
  if (streams.open.add(release).size < WARN_AT || streams.checked) return release
  streams.checked = true
  // Check `location` first, because `isBrowserFetch()` would make Node load its fetch implementation.
  if (!('location' in globalThis) || !isBrowserFetch() || isMultiplexed(origin)) return release
  logWarning(
    session,
    'connection limit',
    `${streams.open.size} watches or log streams are open to ${origin}. Over HTTP/1.1, browsers block all further requests at 6. Pass watchTransport: 'websocket' to KubeClient, or serve the API over HTTP/2.`,
  )
  return release
}

function isMultiplexed(origin: string): boolean {
  const entries = performance.getEntries() as { name: string; nextHopProtocol?: string }[]
  return entries.some(
    ({ name, nextHopProtocol = '' }) => name.startsWith(`${origin}/`) && /^h[23]/.test(nextHopProtocol),
  )
}
