import type { Answered } from './exchange.ts'
import { isOlder } from '../protocol/resource-version.ts'
import type { Call, Result } from './session.ts'

/** A read that others may join. */
interface Flight<A extends Answered> {
  readonly call: Call<A>
  isJoined: boolean
  readonly result: Promise<Result<A>>
}

/** What a read does when it leads, and when it joins another. */
interface Joinable<A> {
  /** The resource version that it would be sent with now; `''` for none. */
  resourceVersion(): string
  run(): Promise<Result<A>>
  onJoin(): void
}

/**
 * Whether what a flight will be answered cannot be older than the answer that a read would get by itself: it has yet
 * to be sent, or both ask for a cached state, and the flight for one that is as new.
 */
function mayJoin({ call: { sentWith } }: Flight<Answered>, resourceVersion: string): boolean {
  if (sentWith === undefined) return true
  if (!sentWith || !resourceVersion) return false
  return resourceVersion === '0' || (sentWith !== '0' && !isOlder(sentWith, resourceVersion))
}

/** Makes one request of identical reads that are on their way at the same time. */
export class SingleFlight {
  readonly #flights = new Map<string, Flight<Answered>>()

  /** Runs the read, or joins one that is identical. */
  async do<A extends Answered>(call: Call<A>, own: Joinable<A>): Promise<Result<A>> {
    const { method, url, identity, signal, options, read } = call.exchange
    const key = textOf([method, url, identity, options])
    for (;;) {
      const leading = this.#flights.get(key) as Flight<A> | undefined
      if (!leading || !mayJoin(leading, own.resourceVersion())) break
      own.onJoin()
      leading.isJoined = true
      const result = await unlessAborted(leading.result, signal)
      if (!leading.call.exchange.signal?.aborted) return copyOf(result)
      // The one that led it went away: this read is sent by itself.
    }
    const run = async (): Promise<Result<A>> => {
      const result = await own.run()
      // A newer one may have taken its place.
      if (this.#flights.get(key) === flight) this.#flights.delete(key)
      try {
        // Before anyone has it: then one caller's abort does not break the others' bodies.
        if (flight.isJoined && result.answer !== undefined) await read(result.answer)
        return result
      } catch (error) {
        // Its body broke off, for all of them.
        return { ...result, answer: undefined, error }
      }
    }
    const flight: Flight<A> = { call, isJoined: false, result: run() }
    this.#flights.set(key, flight)
    const result = await flight.result
    return flight.isJoined ? copyOf(result) : result
  }
}

/** axios changes the responses and errors that it hands out: each caller gets his own. */
function copyOf<A>(result: Result<A>): Result<A> {
  const { response, error } = Object(result.answer) as { response?: { headers: object }; error?: Error }
  if (!response || !('config' in response)) return result
  const own = { ...response, headers: { ...response.headers } }
  const Kind = error?.constructor as ErrorConstructor | undefined
  const answer = { response: own, error: Kind && Object.assign(new Kind(error!.message), error, { response: own }) }
  return { ...result, answer: answer as A }
}

/** Settles as a promise does, or when `signal` aborts. Leaves no listener behind. */
function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | null | undefined): Promise<T> {
  let onAbort: () => void
  const aborted = new Promise<never>((_, reject) => {
    signal?.throwIfAborted()
    onAbort = () => reject(signal!.reason as Error)
    signal?.addEventListener('abort', onAbort)
  })
  return Promise.race([promise, aborted]).finally(() => signal?.removeEventListener('abort', onAbort))
}

const ids = new WeakMap<object, number>()
let lastId = 0

/** Options of axios' that count by what is in the URL, or not at all: each caller's answer is transformed for him. */
const NO_PARTS = /^(params|signal|cancelToken|axios-retry|transformResponse)$/

/**
 * One text for requests that do not differ in `parts`. Plain values count by what they are, agents, functions and
 * other objects with a life of their own by which they are.
 */
function textOf(parts: unknown): string {
  return JSON.stringify(parts, (name, value: unknown) => {
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null) return value
    // A header of such a name is a text.
    if (NO_PARTS.test(name)) return undefined
    if (Array.isArray(value)) return value
    const prototype: unknown = Object.getPrototypeOf(value)
    if (prototype === Object.prototype || prototype === null) return value
    const id = ids.get(value) ?? ++lastId
    ids.set(value, id)
    return `#${id}`
  })
}
