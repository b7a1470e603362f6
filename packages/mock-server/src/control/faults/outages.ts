/*
 * Outages can overlap. The server is down from the start of the first to the end of the last. Going down and coming
 * back up are both synchronous, so a test need not await either. A request that arrives while the caches reload waits
 * for them.
 */
import { onAbort } from '@freshread/core/apiserver'
import type { KubeResponse } from '../../apiserver/wire/message.ts'
import { RESET_RESPONSE } from './outage-errors.ts'

/** A host that listens on a port. It must stop listening during an outage, so that connections are refused. */
export interface OutageHost {
  suspend(): void
  /** Listens on the port again. Does nothing if the host is already listening. */
  resume(): Promise<void>
}

/** The parts of a server that an outage affects. */
export interface OutageTarget {
  breakStreams(): void
  reloadCaches(): Promise<void>
}

/** The outages of one server. */
export class Outages {
  readonly #target: OutageTarget
  readonly #active = new Set<symbol>()
  readonly #hosts = new Set<OutageHost>()
  /** One callback per open request. Calling it interrupts the request with a connection reset. */
  readonly #interrupts = new Set<() => void>()
  #recovery: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(target: OutageTarget) {
    this.#target = target
  }

  get isDown(): boolean {
    return this.#active.size > 0
  }

  /** Starts an outage, and returns an idempotent function that ends it. */
  begin(): () => Promise<void> {
    if (this.#isClosed) throw new Error('outage: the server is closed')
    const outage = Symbol('outage')
    if (this.#active.add(outage).size === 1) {
      this.#recovery = Promise.resolve()
      // Suspend the ports first, so that nothing more is written to their connections.
      for (const host of this.#hosts) host.suspend()
      for (const interrupt of this.#interrupts) interrupt()
      this.#target.breakStreams()
    }
    return () => {
      if (this.#active.has(outage) && this.#active.size === 1) return this.endAll()
      this.#active.delete(outage)
      return this.#recovery
    }
  }

  /** Ends every outage. Also retries a port that could not be reopened earlier. */
  endAll(): Promise<void> {
    if (this.#isClosed) return Promise.resolve()
    if (!this.isDown) return this.#resumeHosts()
    this.#active.clear()
    return (this.#recovery = this.#recover())
  }

  /** Registers a host to suspend during outages. Returns a function that unregisters the host. */
  addHost(host: OutageHost): () => void {
    this.#hosts.add(host)
    if (this.isDown) host.suspend()
    return () => this.#hosts.delete(host)
  }

  /**
   * Returns the result of `respond`, or a connection reset as soon as an outage begins.
   *
   * @param respond receives a signal that aborts when an outage begins or when the client aborts
   */
  interruptible(
    client: AbortSignal | undefined,
    respond: (signal: AbortSignal) => Promise<KubeResponse>,
  ): Promise<KubeResponse> {
    return new Promise((resolve, reject) => {
      const work = new AbortController()
      // A JavaScript caller of `handle()` may omit the signal.
      const unsubscribe = client && onAbort(client, () => work.abort(client.reason))
      const release = (): boolean => {
        unsubscribe?.()
        return this.#interrupts.delete(interrupt)
      }
      const interrupt = (): void => {
        release()
        resolve(RESET_RESPONSE)
        work.abort(INTERRUPTED)
      }
      this.#interrupts.add(interrupt)
      respond(work.signal).then(
        (response) => {
          if (release()) resolve(response)
          else if (!ArrayBuffer.isView(response.body)) response.body?.cancel()
        },
        (error: unknown) => {
          release()
          reject(error)
        },
      )
    })
  }

  /** Marks the server as closed, so that the end of an outage no longer restarts the server. */
  close(): void {
    this.#isClosed = true
  }

  async #recover(): Promise<void> {
    try {
      await Promise.all([this.#target.reloadCaches(), this.#resumeHosts()])
    } catch (error) {
      // Closing the server cancels the reload of the caches, so an error is expected in that case.
      if (!this.#isClosed) throw error
    }
  }

  async #resumeHosts(): Promise<void> {
    await Promise.all([...this.#hosts].map((host) => host.resume()))
  }
}

const INTERRUPTED = new Error('an outage interrupted the request')

/**
 * Throws if an outage aborted the signal. A client's abort does not throw, because the server should still handle that
 * client's request.
 */
export function throwIfInterrupted(signal: AbortSignal): void {
  if (signal.reason === INTERRUPTED) throw INTERRUPTED
}
