import { createKubeServer, type KubeResponse, type KubeServer } from '@freshread/mock-server'
import type { Case, SentRequest } from './request.ts'

/** What a request cost. */
export interface Cost {
  readonly method: string
  /** The beginning of its path, and the type of its body. */
  readonly target: string
  readonly status: number
  /** The server did not know what to do. */
  readonly isFault: boolean
  /** Time of the processor, in milliseconds. */
  readonly cpuMs: number
  /** The longest of it during which nothing else could be answered, in milliseconds. */
  readonly heldMs: number
  /** Bytes of the answer. */
  readonly answered: number
}

const WIDGETS = '/apis/example.com/v1/widgets'

/** What JavaScript says of a mistake in the server: other errors 500 the real one has, too. */
const FAULT =
  /Cannot (read|set|convert|mix)|is not (a function|iterable|defined)|call stack|Invalid (array|string) length/

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** How many bytes an answer has; a stream is read to its end, a chunk in each turn of the event loop as by a connection. */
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

/** Bytes after which a server is made anew: it remembers what was written. */
const FULL = 30_000_000

/** A server to which cases are sent. */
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

  /** Waits until the kind of the cases' definitions is served. */
  async #served(): Promise<void> {
    for (let tries = 0; tries < 100; tries++) {
      const { status } = await this.#send({ method: 'GET', path: WIDGETS })
      if (status === 200) return
      await new Promise((resolve) => setTimeout(resolve, 10))
    }
    throw new Error(`${WIDGETS} is not served`)
  }

  /** Sends a case's requests of one size and says what each costs. */
  async run({ before, make }: Case, bytes: number): Promise<readonly Cost[]> {
    if (this.#server === undefined || before !== undefined || this.#sent > FULL) await this.#renew()
    for (const request of before ?? []) await this.#send(request)
    if (before?.some(({ path }) => path.endsWith('/customresourcedefinitions'))) await this.#served()
    const costs: Cost[] = []
    for (const request of make(bytes)) {
      let cost = await this.#measure(request)
      if (request.method === 'POST' && cost.status === 409) {
        // An earlier case has left something behind.
        await this.#renew()
        cost = await this.#measure(request)
      }
      costs.push(cost)
      // What was not created cannot be changed.
      if (request.method === 'POST' && cost.status >= 400) break
    }
    return costs
  }

  async #measure(request: SentRequest): Promise<Cost> {
    const lap = startLaps()
    const cpu = process.cpuUsage()
    const answer = await this.#send(request)
    const { user, system } = process.cpuUsage(cpu)
    const { method, path, headers } = request
    const type = headers?.['content-type'] ?? headers?.['accept'] ?? ''
    return { ...answer, method, target: `${path.slice(0, 80)} ${type}`, cpuMs: (user + system) / 1000, heldMs: lap() }
  }

  async close(): Promise<void> {
    await this.#server?.close()
    this.#server = undefined
  }
}

/** Measures the longest time of this thread between two turns of its event loop, until it is asked. */
function startLaps(): () => number {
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
