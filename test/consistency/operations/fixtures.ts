// The objects that the operations work on.
import type { KubeObject } from '@freshread/client'

const named = (name: string, metadata: object = {}) => ({ name, ...metadata })

export const configMap = (name: string, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: named(name, metadata),
  data: { color: 'blue' },
})

const labels = { app: 'a' }
const containers = [{ name: 'main', image: 'busybox' }]

export const podStatus = (phase: string, state: object) => ({
  phase,
  containerStatuses: [{ ...containers[0], imageID: '', containerID: 'c://1', ready: true, restartCount: 0, state }],
})
export const RUNNING = podStatus('Running', { running: { startedAt: '2026-01-01T00:00:00Z' } })

export const pod = (status: object, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: named('a', { labels, ...metadata }),
  spec: { nodeName: 'node', containers },
  status,
})

export const DEPLOYMENT = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: named('a'),
  spec: { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
}

export const JOB = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: named('a'),
  spec: {
    manualSelector: true,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { restartPolicy: 'Never', containers } },
  },
}

export const FAILED_JOB_STATUS = {
  startTime: '2026-01-01T00:00:00Z',
  failed: 1,
  conditions: ['FailureTarget', 'Failed'].map((type) => ({ type, status: 'True', reason: 'BackoffLimitExceeded' })),
}

export const CRD = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'apps.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'App', plural: 'apps' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
}

export const APP: KubeObject = { apiVersion: 'example.com/v1', kind: 'App', metadata: named('a') }
