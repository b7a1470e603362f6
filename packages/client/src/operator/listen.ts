import { once } from 'node:events'
import type { AddressInfo, Server } from 'node:net'
import { messageOf } from '../lib/platform.ts'

/**
 * Opens a port, and returns its number.
 *
 * @param prefix precedes the names of the options in an error
 */
export async function listen(server: Server, port: number, host: string | undefined, prefix = ''): Promise<number> {
  try {
    await once(server.listen(port, host), 'listening')
  } catch (cause) {
    const address = host ? `port ${port} of ${host}` : `port ${port}`
    const remedy = host ? `"${prefix}port" or "${prefix}host"` : `"${prefix}port"`
    throw new Error(`runOperator: cannot listen on ${address} (${messageOf(cause)}); pass another ${remedy}`, { cause })
  }
  return (server.address() as AddressInfo).port
}
