import type { RequestContext } from '@kubernetes/client-node'

/** The request's undici dispatcher (client-node 2) or Node agent (client-node 1). */
export function agentOf(request: RequestContext & { getAgent?(): object | undefined }): object | undefined {
  return request.getDispatcher?.() ?? request.getAgent?.()
}

/**
 * The options that an agent was created with, certificates included. Returns `undefined` for an agent that they do not
 * fully describe: a proxy, a subclass or a composed one.
 */
export function agentOptions(agent: object): object | undefined {
  const prototype = Object.getPrototypeOf(agent) as object
  const isOverridden = (method: string): boolean => Reflect.get(agent, method) !== Reflect.get(prototype, method)
  if (agent.constructor.name !== 'Agent' || ['dispatch', 'addRequest', 'createConnection'].some(isOverridden))
    return undefined
  const undiciField = (name: string): unknown => {
    const key = Object.getOwnPropertySymbols(agent).find(({ description }) => description === name)
    return key && Reflect.get(agent, key)
  }
  const options = 'options' in agent ? agent.options : undiciField('options')
  return options ? { ...options, factory: undiciField('factory') } : undefined
}
