// The compared clients. Each sends a burst of creates, and counts what it has met.
import { execFileSync } from 'node:child_process'
import { subscribe } from 'node:diagnostics_channel'
import type { IncomingMessage } from 'node:http'
import { join } from 'node:path'
import type { Target } from '../../../test/consistency/restarts/clients.ts'
import { CONTENDERS, type Contender, freshRead } from '../../../test/consistency/restarts/contenders.ts'
import { call } from '../../../test/consistency/restarts/workload.ts'

export const CALLS = 500
const SEATS = 5

export interface Counts {
  readonly failures: number
  readonly requests: number
  readonly highestRetryAfter: number
}

type Burst = () => Promise<Counts> | Counts

/** Each function receives a folder for temporary files. */
export const CLIENTS: Readonly<Record<string, (target: Target, folder: string) => Burst>> = {
  'five at a time': (target) => inNode(freshRead(target, {}), SEATS),
  'FreshRead, maxConcurrentWrites': (target) =>
    inNode(freshRead(target, { defaults: '2027-01', maxConcurrentWrites: 50 })),
  ...Object.fromEntries(
    Object.entries(CONTENDERS).map(([title, create]) => [title, (target) => inNode(create(target))]),
  ),
  'client-go': (target, folder) => inGo(target, folder, 0),
  'client-go, no rate limiter': (target, folder) => inGo(target, folder, -1),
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

function inNode({ client, requests }: Contender, workers: number = CALLS): Burst {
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

function inGo({ url, token }: Target, folder: string, qps: number): Burst {
  const binary = join(folder, 'burst')
  const cwd = join(import.meta.dirname, '../operator/go')
  execFileSync('go', ['build', '-o', binary, './burst'], { cwd, stdio: 'inherit' })
  const flags = [`-server=${url}`, `-token=${token}`, `-calls=${CALLS}`, `-qps=${qps}`]
  return () => JSON.parse(execFileSync(binary, flags, { encoding: 'utf8', stdio: 'pipe' })) as Counts
}
