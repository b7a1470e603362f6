import { formatManifests } from '@freshread/client/yaml'
import type { ListedResource } from './resources.ts'

const NAME = 'example'
const labels = { app: NAME }
const pod = { containers: [{ name: 'main', image: 'nginx' }] }
const replicated = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } }
const job = {
  template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox', command: ['true'] }] } },
}
const binding = {
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
  subjects: [{ kind: 'ServiceAccount', namespace: 'default', name: NAME }],
}

/** The fields that the server requires of the kinds that users commonly create, by resource. */
const REQUIRED: ReadonlyMap<string, object> = new Map(
  Object.entries({
    pods: { spec: pod },
    'deployments.apps': { spec: { replicas: 1, ...replicated } },
    'replicasets.apps': { spec: { replicas: 1, ...replicated } },
    'statefulsets.apps': { spec: { replicas: 1, ...replicated } },
    'daemonsets.apps': { spec: replicated },
    'jobs.batch': { spec: job },
    'cronjobs.batch': { spec: { schedule: '0 * * * *', jobTemplate: { spec: job } } },
    services: { spec: { selector: labels, ports: [{ port: 80 }] } },
    'ingresses.networking.k8s.io': { spec: { defaultBackend: { service: { name: NAME, port: { number: 80 } } } } },
    persistentvolumeclaims: { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
    'horizontalpodautoscalers.autoscaling': {
      spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: NAME }, maxReplicas: 3 },
    },
    'rolebindings.rbac.authorization.k8s.io': binding,
    'clusterrolebindings.rbac.authorization.k8s.io': binding,
  }),
)

/** These get their pods' label too. A Deployment would adopt a ReplicaSet that had it. */
const LABELLED: readonly string[] = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps']

/** The text that New starts with. */
export function templateOf({ name, apiVersion, kind, isNamespaced }: ListedResource): string {
  const metadata = {
    ...(isNamespaced && { namespace: 'default' }),
    name: NAME,
    ...(LABELLED.includes(name) && { labels }),
  }
  return formatManifests([{ apiVersion, kind, metadata, ...REQUIRED.get(name) }])
}
