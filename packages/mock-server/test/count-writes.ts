import { Socket } from 'node:net'
import { vi } from 'vitest'

/** Counts the socket writes of the server on `port`, until `vi.restoreAllMocks()`. Each write is a system call. */
export function countWrites(port: number): () => number {
  let count = 0
  for (const name of ['_write', '_writev']) {
    const write = Socket.prototype[name as '_write']
    vi.spyOn(Socket.prototype, name as '_write').mockImplementation(function (this: Socket, ...all) {
      if (this.localPort === port) count++
      return write.apply(this, all)
    })
  }
  return () => count
}
