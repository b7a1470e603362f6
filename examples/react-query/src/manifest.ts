import type { Deployment } from '@freshread/client/types'

export function deploymentOf(name: string, replicas = 1): Deployment {
  const labels = { app: name }
  const command = ['sh', '-c', 'echo started; sleep 86400']
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', image: 'busybox', command }] },
      },
    },
  }
}
