import { isNodeUnreachable, type NodeRuntime } from '../../apiserver/node-runtime.ts'
import type { ClusterContext } from '../framework/component.ts'

/** Provides a signal for each node that aborts when the node becomes unreachable, to end its open streams. */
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
    const failure = failures.get(name) ?? new AbortController()
    failures.set(name, failure)
    return failure.signal
  }
}
