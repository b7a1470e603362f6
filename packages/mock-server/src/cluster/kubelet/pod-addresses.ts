import type { Node } from '../framework/objects.ts'

/** The fallback range for nodes that have no IPv4 `podCIDR`, or whose range is full. */
const SHARED_RANGE = '100.64.0.0/10'

/** Assigns each pod a unique IPv4 address from its node's range. */
export class PodAddresses {
  readonly #used = new Set<string>()
  readonly #nextOffset = new Map<string, number>()

  allocate({ spec: { podCIDR } }: Node): string {
    return (podCIDR?.includes('.') && this.#allocateFrom(podCIDR)) || this.#allocateFrom(SHARED_RANGE)!
  }

  reserve(address: string): void {
    this.#used.add(address)
  }

  release(address: string): void {
    this.#used.delete(address)
  }

  /** Allocates addresses round-robin, so that a replacement pod gets a new one. */
  #allocateFrom(range: string): string | undefined {
    const [network = '', prefixLength] = range.split('/')
    // Skips the network, gateway and broadcast addresses.
    const first = network.split('.').reduce((sum, octet) => sum * 256 + Number(octet), 0) + 2
    const size = 2 ** (32 - Number(prefixLength)) - 3
    for (let attempt = 0; attempt < size; attempt++) {
      const offset = this.#nextOffset.get(range) ?? 0
      this.#nextOffset.set(range, (offset + 1) % size)
      const address = [24, 16, 8, 0].map((shift) => ((first + offset) >>> shift) & 0xff).join('.')
      if (this.#used.has(address)) continue
      this.reserve(address)
      return address
    }
    return undefined
  }
}
