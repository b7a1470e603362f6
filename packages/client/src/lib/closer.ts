// The state behind `session.close()`.
//
// Only waits subscribe to it, so a request that is sent at once costs nothing, and no transport gets a new signal. It
// has no `AbortSignal` of its own, because Cloudflare Workers forbid sharing one between requests.
import { foreignError } from './across-copies.ts'
import { type LinkedSignal, anySignal } from './any-signal.ts'
import { codedError } from './coded-error.ts'
import { startRealTimer } from './clock.ts'
import { BUILD_ID } from './shared-state.ts'
import { acceptLastFailure } from './timeout-error.ts'

/** How long `close()` waits for writes in flight. Without a limit, a write that a test holds would block its teardown. */
const DRAIN_MS = 1000

/** The key of a session's `Closer`. */
export const CLOSER: unique symbol = /* @__PURE__ */ Symbol.for(`freshread.closer.${BUILD_ID}`)

/** @throws TypeError unless `session` is a `FreshReadSession` of this build */
export function closerOf(session: object): Closer {
  const closer = (session as { [CLOSER]?: Closer })[CLOSER]
  if (closer) return closer
  throw foreignError('a FreshReadSession', session)
}

export function sessionClosedError(): Error {
  const message = 'The session is closed; call close() after its last use, or create a new session'
  return acceptLastFailure(codedError('ERR_CLIENT_CLOSED', message))
}

/** A weak reference to the function that ends a client's calls. */
export type ClientReference = Pick<WeakRef<() => void>, 'deref'>

export class Closer {
  /** The clients that have open calls. They add and remove themselves. */
  readonly clients: Set<ClientReference> = new Set()
  /** Ends the waits. Each call replaces it with an error of its own. */
  #reason: Error | undefined
  readonly #waits = new Set<() => void>()
  #writesInFlight = 0
  #onDrained: (() => void) | undefined
  #closing: Promise<void> | undefined

  get isClosed(): boolean {
    return !!this.#reason
  }

  /** Resolves when no write is in flight, or after a second of real time. */
  close(): Promise<void> {
    this.#reason ??= sessionClosedError()
    this.#closing ??= new Promise((resolve) => {
      if (this.#writesInFlight === 0) return resolve()
      const cancelTimer = startRealTimer(resolve, DRAIN_MS)
      this.#onDrained = () => {
        cancelTimer()
        resolve()
      }
    })
    for (const client of this.clients) client.deref()?.()
    for (const endWait of this.#waits) endWait()
    return this.#closing
  }

  throwIfClosed(): void {
    if (this.#reason) throw this.#reason
  }

  /** Whether `error` comes from `throwIfClosed` or from the signal of `link`. */
  isReason(error: unknown): boolean {
    return this.isClosed && error === this.#reason
  }

  /** Returns a signal for a wait, which aborts when a source does or the session closes. The caller must release it. */
  link(...sources: (AbortSignal | undefined)[]): Omit<LinkedSignal, 'abort'> {
    const linked = anySignal(sources)
    const endWait = (): void => linked.abort(this.#reason)
    this.#waits.add(endWait)
    if (this.#reason) endWait()
    const release = (): void => {
      this.#waits.delete(endWait)
      linked.release()
    }
    return { signal: linked.signal, release }
  }

  startWrite(): void {
    this.#writesInFlight++
  }

  endWrite(): void {
    if (--this.#writesInFlight === 0) this.#onDrained?.()
  }
}
