import type { AddressInfo } from 'node:net'
import type { OutageHost } from '../../control/faults/outages.ts'
import type { Listener } from './listener.ts'
import { LocalClients } from './local-clients.ts'

/** Closes a port for an outage, and reopens it afterwards. */
export class PortOutage implements OutageHost {
  readonly #listener: Listener
  readonly #address: AddressInfo
  readonly #clients: LocalClients
  #isSuspended = false
  #reopening: Promise<void> | undefined

  constructor(listener: Listener, address: AddressInfo) {
    this.#listener = listener
    this.#address = address
    this.#clients = new LocalClients(address.port)
  }

  suspend(): void {
    this.#isSuspended = true
    // Do not close the port while it is being reopened, because Node never finishes a listen() that close() interrupts.
    // #reopen sees `#isSuspended` when it is done, and closes the port then.
    if (this.#reopening !== undefined) return
    this.#clients.disconnect(this.#listener.sockets)
    this.#listener.abort()
  }

  async resume(): Promise<void> {
    this.#isSuspended = false
    if (!this.#listener.isListening) this.#reopening ??= this.#reopen()
    await this.#reopening
  }

  /**
   * Stops tracking clients. If the port is being reopened, returns a promise that the caller must await before closing
   * the port. That promise never rejects.
   */
  stop(): Promise<unknown> | undefined {
    this.#clients.stop()
    return this.#reopening && Promise.allSettled([this.#reopening])
  }

  async #reopen(): Promise<void> {
    const { address, port } = this.#address
    try {
      await this.#listener.listen(port, address)
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException
      const remedy = 'Free the port, then call reset() or clearFaults()'
      throw new Error(`outage: cannot listen on port ${port} of ${address} again (${code}). ${remedy}`, { cause })
    } finally {
      this.#reopening = undefined
    }
    if (this.#isSuspended) this.suspend()
  }
}
