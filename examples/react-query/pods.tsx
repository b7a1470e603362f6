// Lists pods as they start. An informer keeps the query current, so the page never polls.
import { Informer, type KubeClient } from '@freshread/client'
import { followInformer, listQuery } from '@freshread/client/tanstack-query'
import type { Deployment, Pod } from '@freshread/client/types'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { type ReactNode, useEffect, useMemo } from 'react'

const labels = { app: 'web' }
const DEPLOYMENT: Deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas: 3,
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: {
        initContainers: [{ name: 'migrate', image: 'busybox', command: ['sh', '-c', 'echo migrating; sleep 2'] }],
        containers: [{ name: 'web', image: 'nginx' }],
      },
    },
  },
}

export function Pods({ kube }: { readonly kube: KubeClient }): ReactNode {
  const queryClient = useQueryClient()
  const pods = useMemo(() => kube.resource('v1', 'pods', { namespace: 'default' }), [kube])
  useEffect(() => {
    const informer = new Informer(pods).start()
    const unfollow = followInformer(queryClient, informer)
    return () => {
      unfollow()
      informer.stop()
    }
  }, [pods, queryClient])
  const list = useQuery(listQuery(pods))
  const deploy = useMutation({ mutationFn: () => kube.resource('apps/v1', 'deployments').apply(DEPLOYMENT) })
  const error = list.error ?? deploy.error
  return (
    <main>
      <button onClick={() => deploy.mutate()}>Deploy</button>
      {error && <p role="alert">{error.message}</p>}
      <ul>
        {list.data?.items.map((pod) => (
          <li key={pod.metadata?.uid}>
            {pod.metadata?.name}: {stateOf(pod)}
          </li>
        ))}
      </ul>
    </main>
  )
}

function stateOf({ status }: Pod): string | undefined {
  return status?.initContainerStatuses?.some(({ state }) => state?.running) ? 'Initializing' : status?.phase
}
