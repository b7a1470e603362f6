// The compared clients. Each sends a burst of creates, and counts what it has met.
import { subscribe } from 'node:diagnostics_channel'
import type { IncomingMessage } from 'node:http'
import type { Target } from '../../../test/consistency/restarts/clients.ts'
import { CONTENDERS, type Contender, FRESHREAD, freshRead } from '../../../test/consistency/restarts/contenders.ts'
import { call } from '../../../test/consistency/restarts/workload.ts'

export const CALLS = 500
const SEATS = 5
const COMPARED = [FRESHREAD, 'client-node', 'axios-retry, also 5xx', 'axios-retry']

export interface Counts {
  readonly failures: number
  readonly requests: number
  readonly highestRetryAfter: number
}

type Burst = () => Promise<Counts>

export const CLIENTS: Readonly<Record<string, (target: Target) => Burst>> = {
  'five at a time': (target) => burstOf(freshRead(target), SEATS),
  'FreshRead, maxConcurrentWrites': (target) => burstOf(freshRead(target, { maxConcurrentWrites: 50 })),
  ...Object.fromEntries(COMPARED.map((title) => [title, (target) => burstOf(CONTENDERS[title]!(target))])),
}

// The libraries hide the responses that they retry, so read the header from Node's three HTTP clients.
let highestRetryAfter = 0
function recordRetryAfter(value: unknown): void {
  highestRetryAfter = Math.max(highestRetryAfter, Number(value ?? 0))
}
subscribe('http.client.response.finish', (message) =>
  recordRetryAfter((message as { response: IncomingMessage }).response.headers['retry-after']),
)
subscribe('http2.client.stream.finish', (message) =>
  recordRetryAfter((message as Pick<IncomingMessage, 'headers'>).headers['retry-after']),
)
subscribe('undici:request:headers', (message) => {
  const { headers } = (message as { response: { headers: Buffer[] | object } }).response
  // The channel above covers undici's HTTP/2 responses, whose headers are an object.
  if (Array.isArray(headers)) recordRetryAfter(/retry-after,(\d+)/i.exec(headers.join())?.[1])
})

function burstOf({ client, requests }: Contender, workers: number = CALLS): Burst {
  return async () => {
    const requestsBefore = requests()
    const ids = Array.from({ length: CALLS }, (_, id) => String(id)).values()
    let failures = 0
    const work = async (): Promise<void> => {
      for (const id of ids) if ((await call(client, 'create', id)).error) failures++
    }
    highestRetryAfter = 0
    await Promise.all(Array.from({ length: workers }, work))
    return { failures, requests: requests() - requestsBefore, highestRetryAfter }
  }
}
