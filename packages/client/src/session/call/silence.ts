// A connection can die without a sign, as when a NAT forgets it. Its requests then stay silent, and a transport goes on
// using that connection or its idle siblings.
import { isTimeout } from '../../failures/classify.ts'
import type { Closer } from '../../lib/closer.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import type { AdapterResponse, OwnExchange } from '../exchange.ts'
import type { CallTime } from '../retry/call-time.ts'

/** A shorter timeout is a caller's verdict, as in a health check, and ends the call. */
const MIN_TIMEOUT_MS = 7500

interface Target {
  readonly url: string
  readonly request: RequestInfo
}

type Transport = Pick<OwnExchange<AdapterResponse>, 'hasTimeout' | 'onSilence'>

/** Whether an attempt has reached its transport's own timeout, and a read may be sent once more for that. */
export function isSilence({ hasTimeout }: Transport, time: CallTime, error: unknown, sentAt: number): boolean {
  return !!hasTimeout && isTimeout(error) && time.now - sentAt >= MIN_TIMEOUT_MS && time.elapsedMs < time.serverWaitMs
}

/** Asks a transport to leave the connections that may be dead. The session's `close()` ends that check. */
export function leaveSilentConnections({ onSilence }: Transport, livenessUrl: string, closer: Closer): void {
  if (!onSilence || closer.isClosed) return
  const { signal, release } = closer.link()
  Promise.try(onSilence, livenessUrl, signal).then(release, release)
}

/** Returns a request's URL up to the server's own path, and so with any gateway's prefix. */
export function rootOf({ url, request: { group, version } }: Target): string {
  const path = url.split('?', 1)[0]!
  const start = path.lastIndexOf(`/${group ? `apis/${group}` : 'api'}/${version}/`)
  // An escaped group or version has another spelling. The origin still has the same connections.
  return start < 0 ? path.replace(/(?<![:/])\/.*/, '') : path.slice(0, start)
}

export function livenessUrlOf(target: Target): string {
  return `${rootOf(target)}/livez`
}
