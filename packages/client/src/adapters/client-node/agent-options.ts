import type { RequestContext } from '@kubernetes/client-node'
import { plainAgentOptions } from '../undici/internals.ts'

/** The request's undici dispatcher (client-node 2) or Node agent (client-node 1). */
export function agentOf(request: RequestContext & { getAgent?(): object | undefined }): object | undefined {
  return request.getDispatcher?.() ?? request.getAgent?.()
}

/**
 * Returns the options that an agent was created with, certificates included. Returns `undefined` if the options do not
 * fully describe the agent, as with a proxy agent, a subclass or a composed agent.
 */
export function agentOptions(agent: object): object | undefined {
  if ('dispatch' in agent) return plainAgentOptions(agent)
  const prototype = Object.getPrototypeOf(agent) as object
  const isOverridden = (method: string): boolean => Reflect.get(agent, method) !== Reflect.get(prototype, method)
  const isPlain = agent.constructor.name === 'Agent' && !['addRequest', 'createConnection'].some(isOverridden)
  return isPlain && 'options' in agent ? { ...(agent.options as object) } : undefined
}
