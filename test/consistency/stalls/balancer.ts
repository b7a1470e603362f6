// Round-robin balancers without sockets, so that a fake clock controls every delay.
import type { Handler } from './network.ts'

export const BALANCING = ['connection', 'request'] as const

export type Balancing = (typeof BALANCING)[number]

/**
 * By connection, it also models the client's HTTP/1.1 pool. Like Node's agent, that reuses the connection that became
 * idle last, and opens another only if all are busy.
 */
export function balance(by: Balancing, replicas: readonly Handler[]): Handler {
  const idle: Handler[] = []
  let turn = 0
  return async (request) => {
    const replica = idle.pop() ?? replicas[turn++ % replicas.length]!
    const response = await replica(request)
    if (by === 'connection') idle.push(replica)
    return response
  }
}
