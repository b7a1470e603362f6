import { createKubeServer, type KubeResponse, type KubeServer } from '@freshread/mock-server'
import type { Case, SentRequest } from './request.ts'

/** The measured cost of one request. */
export interface Cost {
  readonly method: string
  /** The start of the request's path, followed by its Content-Type or Accept header. */
  readonly target: string
  readonly status: number
  /** Whether the response is a 5xx that was caused by a JavaScript error in the server. */
  readonly isFault: boolean
  /** The CPU time, in milliseconds. */
  readonly cpuMs: number
  /** The longest time for which the request blocked the event loop, in milliseconds of CPU time. */
  readonly heldMs: number
  /** The size of the response body, in bytes. */
  readonly answered: number
}

const WIDGETS = '/apis/example.com/v1/widgets'

/**
 * Matches JavaScript errors, which indicate a bug in the mock. A 500 alone does not: the real server returns some too.
 */
const FAULT =
  /Cannot (read|set|convert|mix)|is not (a function|iterable|defined)|call stack|Invalid (array|string) length/

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** Counts the bytes of a response body. A stream is read at one chunk per event loop turn, to imitate a socket. */
async function lengthOf({ body }: KubeResponse): Promise<number> {
  if (body === undefined) return 0
  if (body instanceof Uint8Array) return body.length
  let length = 0
  await new Promise<void>((resolve) => {
    body.start({
      write(chunk, onSent) {
        length += chunk.length
        onSent?.()
        setImmediate(() => body.drain())
        return false
      },
      end: resolve,
      fail: () => resolve(),
    })
  })
  return length
}

/** The server is replaced after this many bytes have been written to it, because it keeps past writes in memory. */
const MAX_WRITTEN_BYTES = 30_000_000

/** Sends cases to an in-process mock server, and measures each request. */
export class CaseRunner {
  #server: KubeServer | undefined
  #sent = 0

  async #send(request: SentRequest): Promise<Pick<Cost, 'status' | 'isFault' | 'answered'>> {
    const { method, path, headers = {}, body } = request
    const at = path.indexOf('?')
    if (!path.includes('dryRun')) this.#sent += body?.length ?? 0
    const response = await this.#server!.handle({
      method,
      path: at < 0 ? path : path.slice(0, at),
      query: at < 0 ? '' : path.slice(at + 1),
      headers,
      body: body === undefined ? undefined : encoder.encode(body),
      signal: new AbortController().signal,
    })
    const { status, body: answer } = response
    const isFault = status >= 500 && ArrayBuffer.isView(answer) && FAULT.test(decoder.decode(answer))
    return { status, isFault, answered: await lengthOf(response) }
  }

  async #renew(): Promise<void> {
    await this.close()
    this.#sent = 0
    this.#server = createKubeServer()
    await this.#server.ready()
  }

  /** Waits until the server serves the Widget resource, which the cases' CRDs define. */
  async #served(): Promise<void> {
    for (let tries = 0; tries < 100; tries++) {
      const { status } = await this.#send({ method: 'GET', path: WIDGETS })
      if (status === 200) return
      await new Promise((resolve) => setTimeout(resolve, 10))
    }
    throw new Error(`${WIDGETS} is not served`)
  }

  /** Sends a case's requests at the given size, and returns the cost of each. */
  async run({ before, make }: Case, bytes: number): Promise<readonly Cost[]> {
    if (this.#server === undefined || before !== undefined || this.#sent > MAX_WRITTEN_BYTES) await this.#renew()
    for (const request of before ?? []) await this.#send(request)
    if (before?.some(({ path }) => path.endsWith('/customresourcedefinitions'))) await this.#served()
    const costs: Cost[] = []
    for (const request of make(bytes)) {
      let cost = await this.#measure(request)
      if (request.method === 'POST' && cost.status === 409) {
        // An earlier case left an object with this name, so retry on a new server.
        await this.#renew()
        cost = await this.#measure(request)
      }
      costs.push(cost)
      // If the create failed, skip the requests that would read or change the object.
      if (request.method === 'POST' && cost.status >= 400) break
    }
    return costs
  }

  async #measure(request: SentRequest): Promise<Cost> {
    const stopMeasuring = measureBlocking()
    const cpu = process.cpuUsage()
    const answer = await this.#send(request)
    const { user, system } = process.cpuUsage(cpu)
    const { method, path, headers } = request
    const type = headers?.['content-type'] ?? headers?.['accept'] ?? ''
    return {
      ...answer,
      method,
      target: `${path.slice(0, 80)} ${type}`,
      cpuMs: (user + system) / 1000,
      heldMs: stopMeasuring(),
    }
  }

  async close(): Promise<void> {
    await this.#server?.close()
    this.#server = undefined
  }
}

/**
 * Measures the CPU time between event loop turns. The returned function stops measuring and returns the longest time.
 */
function measureBlocking(): () => number {
  const time = (): number => {
    const { user, system } = process.threadCpuUsage()
    return (user + system) / 1000
  }
  let longest = 0
  let last = time()
  let ended = false
  const turn = (): void => {
    const now = time()
    longest = Math.max(longest, now - last)
    last = now
    if (!ended) setTimeout(turn, 1)
  }
  setTimeout(turn, 1)
  return () => {
    ended = true
    turn()
    return longest
  }
}
