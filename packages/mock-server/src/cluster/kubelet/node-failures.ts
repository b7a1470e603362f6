import { isNodeUnreachable, type NodeRuntime } from '../../apiserver/node-runtime.ts'
import type { ClusterContext } from '../framework/component.ts'

/**
 * Returns a function that provides an `AbortSignal` for a node. The signal aborts when the node next becomes
 * unreachable, which ends the open streams to the node's pods.
 */
export function watchNodeFailures(context: ClusterContext): NodeRuntime['nextFailure'] {
  const failures = new Map<string, AbortController>()
  context
    .informer('nodes')
    .on('update', (node, previous) => {
      if (!isNodeUnreachable(node.status) || isNodeUnreachable(previous.status)) return
      failures.get(node.metadata.name)?.abort()
      failures.delete(node.metadata.name)
    })
    .on('delete', ({ metadata }) => failures.delete(metadata.name))
  return (name) => {
    const failure = failures.getOrInsertComputed(name, () => new AbortController())
    return failure.signal
  }
}
