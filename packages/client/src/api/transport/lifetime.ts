import type { LinkedSignal } from '../../lib/any-signal.ts'
import { type ClientReference, type Closer, sessionClosedError } from '../../lib/closer.ts'
import { codedError } from '../../lib/coded-error.ts'
import { inheritDeadline } from '../../lib/deadline.ts'
import { onAbort, checkedSignal } from '../../lib/signal.ts'
import { fieldsOf } from '../../lib/thrown.ts'

/** A call that ends when its client closes. Its signal also aborts with the caller's, until `release` is called. */
export interface BoundCall extends LinkedSignal {
  /** Releases the call, and aborts its signal. */
  readonly end: () => void
}

/**
 * Whether a client is open. Closing a client also closes the clients derived from it, but not its parent. Closing a
 * session closes exactly the clients that use it.
 */
export class Lifetime {
  /**
   * This lifetime and its ancestors. A parent does not reference its children, so unclosed children can be collected.
   */
  readonly #chain: readonly Lifetime[]
  /** The abort functions of the open calls of this client and of the clients derived from it. */
  readonly #calls = new Set<(reason: unknown) => void>()
  /** Unlike `#calls`, this omits the derived clients, which may have other sessions. */
  readonly #ownCalls = new Set<(reason: unknown) => void>()
  readonly #session: Closer
  readonly #onSessionClose = (): void => {
    for (const abort of this.#ownCalls) abort(sessionClosedError())
  }
  #reference: ClientReference | undefined
  #isClosed = false

  constructor(session: Closer, parent?: Lifetime) {
    this.#session = session
    this.#chain = [this, ...(parent ? parent.#chain : [])]
  }

  get isOriginal(): boolean {
    return this.#chain.length === 1
  }

  close(): void {
    this.#isClosed = true
    for (const abort of this.#calls) abort(closedError())
  }

  throwIfClosed(): void {
    const error = this.#closedError()
    if (error) throw error
  }

  /**
   * Registers a call. The returned signal aborts when `callerSignal` aborts or the client closes.
   *
   * @param onRelease is called when the call aborts or is released, possibly more than once
   */
  follow(callerSignal: AbortSignal | undefined, onRelease?: () => void): BoundCall {
    const controller = new AbortController()
    const given = checkedSignal(callerSignal)
    inheritDeadline(controller.signal, given)
    let removeAbortListener: (() => void) | undefined
    const release = (): void => {
      removeAbortListener?.()
      onRelease?.()
      for (const lifetime of this.#chain) lifetime.#calls.delete(abort)
      if (this.#ownCalls.delete(abort) && this.#ownCalls.size === 0) this.#session.clients.delete(this.#reference!)
    }
    const abort = (reason: unknown): void => {
      release()
      controller.abort(reason)
    }
    for (const lifetime of this.#chain) lifetime.#calls.add(abort)
    if (this.#ownCalls.add(abort).size === 1) this.#joinSession()
    removeAbortListener = onAbort(given, () => abort(given?.reason))
    const error = this.#closedError()
    if (error) abort(error)
    return { signal: controller.signal, release, abort, end: () => abort(undefined) }
  }

  /** The session references this client weakly, because a call that never ends must not keep a dropped client alive. */
  #joinSession(): void {
    const end = this.#onSessionClose
    // Some edge runtimes have no weak references.
    this.#reference ??= typeof WeakRef === 'undefined' ? { deref: () => end } : new WeakRef(end)
    removeCollected(this.#session.clients.add(this.#reference))
  }

  #closedError(): Error | undefined {
    if (this.#session.isClosed) return sessionClosedError()
    return this.#chain.some((lifetime) => lifetime.#isClosed) ? closedError() : undefined
  }
}

/** The size of each session's set of clients after its last clean-up. */
const cleanSizes = /* @__PURE__ */ new WeakMap<object, number>()

/** A client that was dropped with an open call never removes itself, so clean up whenever the set has doubled. */
function removeCollected(clients: Set<ClientReference>): void {
  if (clients.size <= 2 * (cleanSizes.get(clients) ?? 1)) return
  for (const client of clients) if (!client.deref()) clients.delete(client)
  cleanSizes.set(clients, clients.size)
}

export function isClientClosed(error: unknown): error is Error {
  return fieldsOf(error).code === 'ERR_CLIENT_CLOSED'
}

export function closedError(): Error {
  return codedError(
    'ERR_CLIENT_CLOSED',
    'The client is closed; call close() after its last use, or create a new client',
  )
}
