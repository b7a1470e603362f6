import { isConditionTrue } from '@freshread/client'
import { messageOf } from '@freshread/core/apiserver'
import { formatTime } from '../../lib/format-time.ts'
import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import { healthyConditions, newNode, unreachableConditions } from './node-object.ts'

export interface NodeControl {
  /**
   * Marks the node as reachable or unreachable. The state is stored only in the Node's conditions, so it survives a
   * snapshot and restore.
   */
  setReachable(name: string, isReachable: boolean): Promise<void>
}

/** Creates the configured Nodes, unless they exist. */
export function registerNodes(context: ClusterContext): NodeControl {
  const { clock, client, options } = context
  const api = context.api('nodes')
  context.onBootstrap(async () => {
    const { nodes = 1 } = options
    const { gitVersion } = await client.request<{ gitVersion: string }>({ method: 'GET', path: '/version' })
    const described = typeof nodes === 'number' ? Array.from({ length: nodes }, () => ({})) : nodes
    for (const [index, node] of described.entries()) {
      await api
        .create(newNode(node, index, gitVersion, formatTime(clock.now())))
        .catch(ignoreStatus(409))
        .catch((cause: unknown) => {
          throw new Error(`option cluster.nodes[${index}]: ${messageOf(cause)}`, { cause })
        })
    }
  })
  return {
    async setReachable(name, isReachable) {
      if (isConditionTrue(await api.get(name), 'Ready') === isReachable) return
      const conditions = (isReachable ? healthyConditions : unreachableConditions)(formatTime(clock.now()))
      await api.status.patch(name, { status: { conditions } }, 'strategic')
    },
  }
}
