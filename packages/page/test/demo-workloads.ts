// Workloads in every state, for the browser tests and the screenshots.
import type { ClusterOptions } from '@freshread/mock-server'

export const DEMO_CLUSTER: ClusterOptions = { nodes: 2, images: { 'payments:2.0': { pullError: 'not found' } } }

interface Workload {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly name: string }
  readonly spec: object
}

export function workload(kind: string, name: string, spec: object = {}, container: object = {}): Workload {
  const isJob = kind === 'Job'
  const containers = [{ name: 'app', image: `${name}:1.8`, ...container }]
  const template = {
    metadata: { labels: { app: name } },
    spec: { containers, ...(isJob && { restartPolicy: 'Never' }) },
  }
  return {
    apiVersion: isJob ? 'batch/v1' : 'apps/v1',
    kind,
    metadata: { name },
    spec: { ...(!isJob && { selector: { matchLabels: { app: name } } }), template, ...spec },
  }
}

const shell = (script: string): object => ({ image: 'busybox', command: ['sh', '-c', script] })
const { spec: backup } = workload('Job', 'backup')

export const DEMO_WORKLOADS: readonly Workload[] = [
  workload('Deployment', 'checkout', { replicas: 3 }),
  workload('Deployment', 'payments', { replicas: 2 }, { image: 'payments:2.0' }),
  workload('StatefulSet', 'postgres', { replicas: 2, serviceName: 'postgres' }),
  workload('DaemonSet', 'log-agent'),
  workload('Job', 'migrate', { backoffLimit: 0 }, shell('echo "no such table"; exit 3')),
  workload('Job', 'seed', {}, shell('true')),
  {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'backup' },
    spec: { schedule: '0 3 29 2 *', jobTemplate: { spec: backup } },
  },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'debug' },
    spec: { containers: [{ name: 'app', ...shell('sleep 3600') }] },
  },
]

/** Returns the demo workloads with these names. */
export function demoWorkloads(...names: string[]): readonly Workload[] {
  return DEMO_WORKLOADS.filter(({ metadata }) => names.includes(metadata.name))
}

/** Returns a Deployment whose pod has a healthy container, and a crashing one in `field`. */
export function crashingDeployment(field: 'containers' | 'initContainers'): Workload {
  const name = `crashing-${field.toLowerCase()}`
  const crashing = { name: 'main', ...shell('echo no database; exit 7') }
  const proxy = { name: 'proxy', image: 'proxy' }
  const spec = field === 'containers' ? { containers: [proxy, crashing] } : { containers: [proxy], [field]: [crashing] }
  return workload('Deployment', name, { template: { metadata: { labels: { app: name } }, spec } })
}
