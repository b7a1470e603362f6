const TIME = '2026-01-01T00:00:00Z'

/** The `fieldsV1` that claims every field of a value. */
function fieldsOf(value: unknown): object {
  if (typeof value !== 'object' || value === null) return {}
  const prefix = Array.isArray(value) ? 'i' : 'f'
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [`${prefix}:${key}`, fieldsOf(member)]))
}

const labels = { app: 'web', 'pod-template-hash': '5d8f7c9b6d' }
const ownerReferences = [
  { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-5d8f7c9b6d', uid: crypto.randomUUID(), controller: true },
]
const image = 'registry.example/web:1.2.3'
const spec = {
  containers: [
    {
      name: 'web',
      image,
      ports: [{ containerPort: 8080, protocol: 'TCP' }],
      env: [{ name: 'LOG_LEVEL', value: 'info' }],
      resources: { requests: { cpu: '100m', memory: '128Mi' }, limits: { memory: '256Mi' } },
      terminationMessagePath: '/dev/termination-log',
      imagePullPolicy: 'IfNotPresent',
    },
  ],
  restartPolicy: 'Always',
  terminationGracePeriodSeconds: 30,
  dnsPolicy: 'ClusterFirst',
  serviceAccountName: 'default',
  nodeName: 'node-1',
  schedulerName: 'default-scheduler',
  tolerations: ['not-ready', 'unreachable'].map((key) => ({
    key: `node.kubernetes.io/${key}`,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 300,
  })),
}
const status = {
  phase: 'Running',
  conditions: ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map((type) => ({
    type,
    status: 'True',
    lastTransitionTime: TIME,
  })),
  hostIP: '10.0.0.1',
  podIP: '10.244.0.7',
  startTime: TIME,
  containerStatuses: [
    {
      name: 'web',
      state: { running: { startedAt: TIME } },
      ready: true,
      restartCount: 0,
      image,
      imageID: `${image}@sha256:${'ab12'.repeat(16)}`,
    },
  ],
  qosClass: 'Burstable',
}
const managedFields = Object.entries({
  'kube-controller-manager': { metadata: { labels, ownerReferences }, spec },
  kubelet: { status },
}).map(([manager, owned]) => ({
  manager,
  operation: 'Update',
  apiVersion: 'v1',
  time: TIME,
  fieldsType: 'FieldsV1',
  fieldsV1: fieldsOf(owned),
}))

/** A running pod of a Deployment. */
export function pod(index: number, resourceVersion: number, metadataOnly: boolean): object {
  const metadata = {
    name: `web-5d8f7c9b6d-${index}`,
    namespace: 'default',
    uid: `6f1c2a9e-3b7d-4e58-9a40-${String(index).padStart(12, '0')}`,
    resourceVersion: String(resourceVersion),
    creationTimestamp: TIME,
    labels,
    ownerReferences,
    managedFields,
  }
  return metadataOnly
    ? { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata }
    : { kind: 'Pod', apiVersion: 'v1', metadata, spec, status }
}
