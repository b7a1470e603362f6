import type { RequestContext } from '@kubernetes/client-node'

/** The request's undici dispatcher (client-node 2) or Node agent (client-node 1). */
export function agentOf(request: RequestContext & { getAgent?(): object | undefined }): object | undefined {
  return request.getDispatcher?.() ?? request.getAgent?.()
}

/**
 * client-node creates an agent for each request, so agents are compared by their options, certificates included.
 * Returns `undefined` for an agent that its options do not fully describe: a proxy, a subclass or a composed one.
 */
export function agentIdentity(agent: object): unknown {
  const prototype = Object.getPrototypeOf(agent) as object
  const isOverridden = (method: string): boolean => Reflect.get(agent, method) !== Reflect.get(prototype, method)
  if (agent.constructor.name !== 'Agent' || ['dispatch', 'addRequest', 'createConnection'].some(isOverridden))
    return undefined
  const undiciField = (name: string): unknown => {
    const key = Object.getOwnPropertySymbols(agent).find(({ description }) => description === name)
    return key && Reflect.get(agent, key)
  }
  const options = 'options' in agent ? agent.options : undiciField('options')
  return options && [options, undiciField('factory')]
}
