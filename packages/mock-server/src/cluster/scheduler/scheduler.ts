import type { ClusterContext } from '../framework/component.ts'
import { keyOf } from '../framework/objects.ts'

/** Binds each pending pod to the first node. */
export function scheduler(context: ClusterContext): void {
  const pods = context.informer('pods')
  const nodes = context.informer('nodes')
  context
    .controller({
      name: 'scheduler',
      informer: pods,
      async reconcile(pod) {
        const [node] = nodes.store.list()
        if (!pod || pod.spec.nodeName || !node) return
        const { name, namespace, uid } = pod.metadata
        const body = { metadata: { name, uid }, target: { kind: 'Node', name: node.metadata.name } }
        await context.client.request({ method: 'POST', path: `/api/v1/namespaces/${namespace}/bindings`, body })
      },
    })
    .watches(nodes, () => pods.store.byIndex('node', '').map(keyOf))
}
