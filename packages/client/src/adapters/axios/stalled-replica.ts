// Node's agent reuses the socket that became idle last. Behind a TCP balancer, every retry of a pinned read would
// therefore return to the replica whose watch cache has just timed out.
import type { Agent, ClientRequest } from 'node:http'
import { nodeModule } from '../../lib/platform.ts'
import type { Config } from './attempt.ts'
import type { AxiosResult } from './response.ts'

/** Whether the session has pinned a read of `url` by sending it to `target`. Other requests are the application's. */
export function isPinned(url: string, target: string): boolean {
  const [given, sent] = [url, target].map((each) => /[?&]resourceVersion=([1-9]\d*)/.exec(each)?.[1])
  return !!sent && sent !== given
}

/** Closes the socket of a 504, unless its agent has given it to another request. Returns `result`. */
export function closeAfterTimeout(result: AxiosResult, { httpAgent, httpsAgent }: Config): AxiosResult {
  const { response } = result
  const { socket, protocol } = Object(response.request) as Partial<ClientRequest>
  if (response.status !== 504 || !socket) return result
  const isSecure = protocol === 'https:'
  const agent: Partial<Agent> | undefined =
    (isSecure ? httpsAgent : httpAgent) ??
    nodeModule<{ globalAgent: Agent }>(isSecure ? 'node:https' : 'node:http')?.globalAgent
  if (Object.values(agent?.freeSockets ?? {}).some((idle) => idle?.includes(socket))) socket.destroy()
  return result
}
