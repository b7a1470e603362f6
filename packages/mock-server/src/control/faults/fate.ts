/*
 * What happens to a request has two independent parts: its effect on the cluster, and the reply that its caller sees.
 * Injected faults, responders and schedules only choose a fate. `enact` carries it out before a host is involved, so
 * it is the same in process, behind MSW and on a port. `explore()` carries out the same fates in virtual time.
 */
import type { KubeResponse } from '../../apiserver/wire/message.ts'
import { LOST_RESPONSE } from './lost-response.ts'

export interface Fate {
  readonly effect: 'none' | 'now' | 'later' | 'twice'
  /** The server's own response, a broken connection, no reply at all, or a substitute such as an error status. */
  readonly reply: 'response' | 'broken' | 'silent' | KubeResponse
  /** Whether a test or an opt-in fault has asked for the effect. It then occurs even if the caller has left. */
  readonly isExplicit?: boolean
  /** How long the server's response is delayed, or how long a silence lasts before the connection breaks. */
  readonly delayMs?: number
}

/** The fate of a request without a fault. */
export const SERVED: Fate = { effect: 'now', reply: 'response' }

/** The ways to handle one request. They use the client's own permissions, and never reject. */
export interface Handling {
  /** Aborts when the caller has left, or an outage begins. */
  readonly signal: AbortSignal
  /** Called when the reply is held back, possibly forever. */
  readonly onHold: () => void
  /** Serves the request. An explicit effect continues even if its caller has left. */
  readonly serve: () => Promise<KubeResponse>
  /** Serves a copy of the request, and discards the response. The journal does not list the copy. */
  readonly serveCopy: () => Promise<void>
}

/** The waits that a fate can need. */
export interface Delays {
  /** Waits `ms`, or until the caller has left. Rejects when the server closes. */
  readonly wait: (ms: number) => Promise<void>
  /** Like `wait`, but `ms` can be infinite, and a restart or reset also ends it. */
  readonly hold: (ms: number) => Promise<void>
  /** Keeps a write until the test or the schedule applies it. */
  readonly postpone: (write: () => Promise<void>) => void
}

/** Applies a fate's effect, and returns its reply. */
export async function enact(fate: Fate, handling: Handling, delays: Delays): Promise<KubeResponse> {
  const { effect, reply, delayMs } = fate
  const { serve, serveCopy, signal } = handling
  if (effect === 'twice') await serveCopy()
  if (reply === 'response') {
    if (effect === 'later') return serveLater(handling, delays)
    const response = await serve()
    if (delayMs === undefined) return response
    await delays.wait(delayMs)
    if (!signal.aborted) return response
    discard(response)
    throw signal.reason
  }
  if (effect === 'later') delays.postpone(serveCopy)
  else if (effect !== 'none') {
    // Keep the server's own status, which the metrics report.
    if (reply === 'broken') return { ...(await serve()), isLost: true }
    await serveCopy()
  }
  if (reply === 'silent') return silence(delays, delayMs)
  return reply === 'broken' ? LOST_RESPONSE : reply
}

function serveLater({ serve, serveCopy }: Handling, delays: Delays): Promise<KubeResponse> {
  return new Promise((resolve) => {
    let isWaiting = true
    delays.postpone(() => (isWaiting ? serve().then(resolve) : serveCopy()))
    void silence(delays).then((lost) => {
      isWaiting = false
      resolve(lost)
    })
  })
}

async function silence({ hold }: Delays, ms = Infinity): Promise<KubeResponse> {
  // A server that closes breaks the connection too.
  await hold(ms).catch(() => undefined)
  return LOST_RESPONSE
}

/** Ends the stream of a response that no client will read. */
export function discard({ body }: KubeResponse): void {
  if (!ArrayBuffer.isView(body)) body?.cancel()
}
