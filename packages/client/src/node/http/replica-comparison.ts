// A TCP balancer hides the server's replicas, so the only way to compare two is to send the same read to both.
// design/decisions/stalled-replicas.md lists the simpler rules that did harm.
//
// A comparison never keeps the process alive, because the program has not asked for it.
import type { Socket } from 'node:net'
import { withAnySignal } from '../../lib/any-signal.ts'
import { monotonicNow, startWatchdog } from '../../lib/clock.ts'
import { startReplyTimer } from '../../lib/reply-timer.ts'
import { onAbort } from '../../lib/signal.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import { SLOW_MS, SLOW_READ_MS } from '../../failures/time-left.ts'
import { networkClock } from './event-loop.ts'
import { Http2Connection } from './http2-connection.ts'
import type { HttpRequest } from './types.ts'

interface Connections {
  /** Opens a connection that no other request may use yet, because its replica may be hung or still starting. */
  open(signal: AbortSignal): Promise<Http2Connection | Socket>
  /** Sends later requests over `faster`. Open requests and watches stay on `slow`. */
  replace(slow: Http2Connection, faster: Http2Connection): void
}

/** After a slow read, compares its connection with a new one, and keeps the faster. */
export class ReplicaComparison {
  readonly #connections: Connections
  /** Spaces the comparisons, so that many slow reads do not cost an overloaded server a handshake each. */
  #notBefore = -Infinity

  constructor(connections: Connections) {
    this.#connections = connections
  }

  /** Never rejects, and ends when `slow` is closed. `readEnded` aborts when the read stops waiting for its headers. */
  async run(slow: Http2Connection, read: HttpRequest, readEnded: AbortSignal): Promise<void> {
    const startedAt = monotonicNow(networkClock)
    const check = startedAt >= this.#notBefore && checkFor(read)
    if (!check || !canCheck(slow, check)) return
    this.#notBefore = Infinity
    // Node cannot exit while it is connecting, so that step must not outlast the read.
    const next = await withAnySignal([slow.closing, readEnded], (ended) =>
      attempt(SLOW_READ_MS, ended, (signal) => this.#connections.open(signal)),
    )
    if (!(next instanceof Http2Connection)) next?.destroy()
    else if (await isFaster(next, slow, check)) this.#connections.replace(slow, next)
    else next.close()
    this.#notBefore = startedAt + SLOW_READ_MS
  }
}

/** Returns the same read for one object, or `undefined` if it cannot be waiting for a watch cache. */
function checkFor(read: HttpRequest): HttpRequest | undefined {
  const request = parseRequest(read.method, read.url.href)
  if ((request?.verb !== 'get' && request?.verb !== 'list') || request.subresource) return undefined
  const url = new URL(read.url)
  const query = url.searchParams
  const version = query.get('resourceVersion')
  // At version 0, the server does not wait, and it ignores the limit.
  if (version === '0') return undefined
  // A limit alone would turn "not older than this version" into "exactly this version", which etcd can serve.
  if (request.verb === 'list' && version && !Number(query.get('limit')) && !query.get('resourceVersionMatch'))
    query.set('resourceVersionMatch', 'NotOlderThan')
  query.set('limit', '1')
  // The mock server keeps such a request out of its journal, faults and throttles.
  query.append('freshread', 'replica')
  return { ...read, url }
}

function canCheck(connection: Http2Connection, check: HttpRequest): boolean {
  return !connection.closing.aborted && connection.canSend(check)
}

/** Whether `next` serves the check soon, and `slow` still takes much longer afterwards. */
async function isFaster(next: Http2Connection, slow: Http2Connection, check: HttpRequest): Promise<boolean> {
  const serves = async (connection: Http2Connection, withinMs: number): Promise<boolean> => {
    const send = (signal: AbortSignal) => connection.send({ ...check, signal }, { isCheck: true })
    const response = await attempt(withinMs, slow.closing, send)
    await response?.body.cancel()
    return response?.status === 200
  }
  const sentAt = monotonicNow(networkClock)
  if (!(await serves(next, 2 * SLOW_MS)) || !canCheck(slow, check)) return false
  if (await serves(slow, 2 * (monotonicNow(networkClock) - sentAt) + SLOW_MS)) return false
  // Either connection may have ended meanwhile.
  return next.hasCapacity && !slow.closing.aborted
}

/** Resolves with `undefined` if `step` fails. Its signal aborts when `ended` does, or after `timeoutMs`. */
async function attempt<T>(
  timeoutMs: number,
  ended: AbortSignal,
  step: (signal: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
  if (ended.aborted) return undefined
  const limit = new AbortController()
  const cancelTimer = startReplyTimer(networkClock, () => limit.abort(), timeoutMs, startWatchdog)
  const removeAbortListener = onAbort(ended, () => limit.abort())
  const result = await step(limit.signal).catch(() => undefined)
  cancelTimer()
  removeAbortListener()
  return result
}
