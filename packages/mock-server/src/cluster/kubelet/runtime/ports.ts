import { onAbort } from '@freshread/core/apiserver'
import type { PortListener } from '../../../apiserver/node-runtime.ts'
import type { ContainerRequestHandler, ContainerSocketHandler } from '../container-api.ts'
import { raceAbort } from './signals.ts'
import { SystemError } from './system-error.ts'

export type PortHandler = { readonly fetch: ContainerRequestHandler } | { readonly connect: ContainerSocketHandler }

/** The simulated ports that the containers of one pod share. No socket is opened on the host. */
export class Ports {
  readonly #open = new Map<number, PortListener>()
  readonly #waiters = new Set<() => void>()

  get(port: number): PortListener | undefined {
    return this.#open.get(port)
  }

  open(port: number, handler: PortHandler, closed: AbortSignal): void {
    if (!Number.isInteger(port) || port < 1 || port > 65_535) {
      throw new TypeError(`Invalid port ${port} (a ${typeof port}): expected an integer from 1 to 65535`)
    }
    if (this.#open.has(port)) throw new SystemError('EADDRINUSE', `port ${port}`)
    this.#open.set(port, { ...handler, signal: closed })
    onAbort(closed, () => this.#open.delete(port))
    for (const wake of this.#waiters) wake()
  }

  /** Resolves when any port opens, or when `signal` aborts. */
  async nextOpen(signal: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#waiters.add(resolve)
    await raceAbort(promise, signal, undefined)
    this.#waiters.delete(resolve)
  }
}
