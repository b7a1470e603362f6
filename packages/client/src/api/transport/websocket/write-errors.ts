// Preserves an exec's result if the command exits before it has read its input. The server then sends the result and
// resets the connection. Node would destroy the socket at the next failed write, and lose the result that is still in
// the kernel's buffer.

type Done = (error?: { readonly code?: string } | null) => void
type Write = (...args: unknown[]) => void

/** The methods that every Node stream implements, as documented in "API for stream implementers". */
interface Duplex {
  _write?: Write
  _writev?: Write
  readonly readableEnded: boolean
  once(event: 'end', listener: () => void): void
}

const RESET_CODES: readonly unknown[] = ['EPIPE', 'ECONNRESET']

/** Holds back the error of a write to a reset connection until the received data has been read. */
export function deferWriteErrors(connection: object): void {
  const socket = connection as Duplex
  for (const method of ['_write', '_writev'] as const) {
    const write = socket[method]
    if (!write) continue
    socket[method] = (...args): void => {
      const done = args.pop() as Done
      const onWritten: Done = (error) => {
        if (RESET_CODES.includes(error?.code) && !socket.readableEnded) socket.once('end', () => done(error))
        else done(error)
      }
      write.call(socket, ...args, onWritten)
    }
  }
}
